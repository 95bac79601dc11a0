package settings

import (
	"os"
	"path/filepath"
	"slices"

	"serasi/node/domain/input/textfile"
)

// machineOnly are the settings that say how this machine unlocks its disk, or corrects its clock.
var machineOnly = []string{"key", "passphrase-file", "clock"}

// ContentSuffix follows the name of a setting in the entry of Portable that holds the text of its file.
const ContentSuffix = ".content"

// maxContent is far above any password, key or chain of certificates.
const maxContent = 256 << 10

// Portable returns the settings that a replacement machine should get, by name: those that differ from
// the default. Paths are absolute. The files that they name are included, since a node does not start without.
func (s Settings) Portable() map[string]string {
	values := map[string]string{}
	for _, k := range keys {
		value := k.at(&s).String()
		if value == k.Default() || slices.Contains(machineOnly, k.Name) {
			continue
		}
		values[k.Name] = value
		path, _, isFile := s.pathOf(k.Name)
		if !isFile {
			continue
		}
		if whole, err := filepath.Abs(path); err == nil {
			values[k.Name] = whole
		}
		if content, ok := readSmallFile(path); ok {
			values[k.Name+ContentSuffix] = content
		}
	}
	return values
}

func readSmallFile(path string) (string, bool) {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxContent {
		return "", false
	}
	content, err := os.ReadFile(path)
	if err != nil {
		return "", false
	}
	if text, err := textfile.Decode(content); err == nil {
		content = text // a backup holds it as a JSON string, which would spoil UTF-16
	}
	return string(content), true
}
