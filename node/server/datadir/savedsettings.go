package datadir

import (
	"context"
	"maps"

	"serasi/node/domain/data/stored"
)

// savedSettingsRow is the row of Settings that holds Config.Settings, so that backups and backup peers have them.
var savedSettingsRow = stored.Setting[map[string]string]{ID: "operator settings"}

// SavedSettings returns the settings with which the node last ran, or nil if it never saved any.
func (f *Folder) SavedSettings() (values map[string]string, err error) {
	err = f.Setting(savedSettingsRow, &values)
	return values, err
}

// RememberSettings saves the settings unless they are nil or unchanged. It only logs a failure, because a
// full disk must not keep the node from starting.
func (f *Folder) RememberSettings(values map[string]string) {
	saved, err := f.SavedSettings()
	if values == nil || err == nil && maps.Equal(saved, values) {
		return
	}
	if err := f.SaveSetting(context.Background(), savedSettingsRow, values); err != nil {
		f.Log.Warn("the settings are not saved, so a restore would bring older ones back", "err", err)
	}
}

// SavedSettings returns the settings with which the stopped node last ran, or nil if it saved none.
func SavedSettings(cfg Config) (map[string]string, error) {
	return Use(cfg, (*Folder).SavedSettings)
}
