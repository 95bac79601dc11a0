package letterui

import (
	"encoding/json"
	"maps"
	"strconv"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// shownField is the hidden field that holds the draft as its form first showed it.
const shownField = "awal"

type shownDraft struct {
	Steps int           `json:"steps"` // a colleague's edit adds one, and a change of the case does not
	Parts []letter.Part `json:"parts"`
}

func encodeShown(l letter.Letter) string {
	text, _ := json.Marshal(shownDraft{Steps: len(l.Steps), Parts: l.Parts}) // strings and numbers always encode
	return string(text)
}

// followLetter keeps what the user typed into a form whose draft has changed with its case meanwhile. It reports whether
// that was so. The form then has the current version, and asks the user to read it again.
func (v *pageRequest) followLetter(f *ui.Form, l letter.Letter) bool {
	version := strconv.FormatUint(l.Version, 10)
	var shown shownDraft
	if f.Value("_versi") == version || json.Unmarshal([]byte(f.Value(shownField)), &shown) != nil || shown.Steps != len(l.Steps) {
		return false
	}
	typed := letterPatch(f, letter.Letter{Parts: shown.Parts}).Parts
	maps.DeleteFunc(f.Values, func(name string, _ []string) bool { return strings.HasPrefix(name, "parts.") })
	for i, current := range l.Parts {
		merged, conflict := current.WithEdit(shown.Parts, typed)
		f.Values.Set(partField(i), merged.Text)
		for j, row := range merged.Rows {
			f.Values.Set(rowField(i, j), row.Value)
		}
		if conflict {
			f.FieldErrors = append(f.FieldErrors, parts.PrefillConflict(v.PageRequest, partField(i), current.Text))
		}
	}
	if l.Secret() {
		f.Values.Set("nature", string(l.Nature))
	}
	f.Values.Set("_versi", version)
	f.Values.Del(shownField)
	f.Words = v.T("prefill.letter")
	return true
}
