package table

import (
	"cmp"
	"fmt"
	"strings"
)

// A Setting declares one row of Settings, or a family of rows. None may hold words about a client:
// no erasure looks there, and a row stays until its package replaces or deletes it.
type Setting struct {
	ID     string
	Prefix bool    // ID begins the id of each row of the family
	Holds  Content // empty: Nothing
}

var (
	declaredSettings = map[string]Setting{}
	settingFamilies  []Setting
)

// SettingOf returns the declaration of a row of Settings.
func SettingOf(id string) (_ Setting, found bool) {
	if s, found := declaredSettings[id]; found {
		return s, true
	}
	for _, s := range settingFamilies {
		if strings.HasPrefix(id, s.ID) {
			return s, true
		}
	}
	return Setting{}, false
}

// AdmitsRow is Admits, and also refuses an undeclared row of Settings. Only writing asks, so a row that
// another release stored can still be read, backed up, restored and deleted.
func (t Name) AdmitsRow(owner, id string) error {
	if t == Settings || t == PartnerSettings {
		if _, found := SettingOf(id); !found {
			return fmt.Errorf("row %q of table %q is not declared in package table", id, t)
		}
	}
	return t.Admits(owner)
}

// settings declares rows. It has a result so that a file can call it as "var _ = settings(...)".
func settings(list ...Setting) struct{} {
	for _, s := range list {
		if _, taken := SettingOf(s.ID); taken {
			panic("setting " + s.ID + " is declared twice")
		}
		s.Holds = cmp.Or(s.Holds, Nothing)
		declaredSettings[s.ID] = s
		if s.Prefix {
			settingFamilies = append(settingFamilies, s)
		}
	}
	return struct{}{}
}
