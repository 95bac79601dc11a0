package i18n_test

import (
	"os"
	"regexp"
	"testing"

	"serasi/testdata/sourcefiles"
)

var scriptString = regexp.MustCompile(`(\bt\(|word: )?'([a-z.]+)'`)

// readFieldScript adds the ids that the script of the field page asks for, and those that it may choose among.
func (u usage) readFieldScript(t *testing.T) {
	files := sourcefiles.Matching(t, "../assets/field/*.js")
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range scriptString.FindAllStringSubmatch(string(source), -1) {
			switch m[1] {
			case "t(":
				u.ids["fieldapp."+m[2]] = file
			case "word: ":
				u.ids["fieldapp.fault."+m[2]] = file
			default:
				u.quoted["fieldapp."+m[2]] = true
			}
		}
	}
}
