package datadir

import (
	"os"
	"path/filepath"
)

// sheetPathFile, in the data folder, holds the path to which init or join wrote the recovery sheet. It is outside the
// database, so that doctor can read it without the root key, and so that no backup carries it to another machine.
const sheetPathFile = "sheet-path"

// NoteSheetFile remembers that the recovery sheet of the data folder dir was written to an absolute path.
func NoteSheetFile(dir, path string) error {
	return ReplaceFile(filepath.Join(dir, sheetPathFile), path)
}

// SheetFile returns the path that NoteSheetFile was given, if this process sees a file there, and otherwise "".
func SheetFile(dir string) string {
	path, err := os.ReadFile(filepath.Join(dir, sheetPathFile))
	if err != nil {
		return ""
	}
	if _, err := os.Lstat(string(path)); err != nil {
		return ""
	}
	return string(path)
}
