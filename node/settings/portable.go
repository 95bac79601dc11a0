package settings

import (
	"path/filepath"
	"slices"
)

// machineOnly are the settings that say how this machine unlocks its disk, or corrects its clock.
var machineOnly = []string{"key", "passphrase-file", "clock"}

// Portable returns the settings that a replacement machine should get, by name: those that differ from
// the default. Paths are absolute. The files that they name are not included.
func (s Settings) Portable() map[string]string {
	values := map[string]string{}
	for _, k := range keys {
		if path, set, ok := s.pathOf(k.Name); ok {
			if whole, err := filepath.Abs(path); err == nil {
				set(whole)
			}
		}
		if value := k.at(&s).String(); value != k.Default() && !slices.Contains(machineOnly, k.Name) {
			values[k.Name] = value
		}
	}
	return values
}
