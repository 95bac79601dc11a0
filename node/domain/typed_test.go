package domain_test

import (
	"testing"

	"serasi/node/domain"
)

func TestTyped(t *testing.T) {
	for name, tt := range map[string]struct{ came, want string }{
		"as it is":                       {"Jl. Mawar 3\r\n\tRT 02/05", "Jl. Mawar 3\r\n\tRT 02/05"},
		"a number out of a messenger":    {"\u202A+62 812-3456-7890\u202C", "+62 812-3456-7890"},
		"another one":                    {"\u200E+62 812 3456 7890\u2069", "+62 812 3456 7890"},
		"a place to hyphenate":           {"Tugi\u00ADman", "Tugiman"},
		"a blank without width":          {"\uFEFFSiti\u200B Aminah\u2060", "Siti Aminah"},
		"a soft break in a line":         {"Jl. Mawar 3\vRT 02/05", "Jl. Mawar 3 RT 02/05"},
		"a soft break among lines":       {"satu\vdua\ntiga", "satu\ndua\ntiga"},
		"a joiner that joins nothing":    {"Tugi\u200Dman\u200C", "Tugiman"},
		"a joiner in a Persian word":     {"می\u200Cخواهم", "می\u200Cخواهم"},
		"a joiner in a Javanese word":    {"ꦏ꧀\u200Cꦏ", "ꦏ꧀\u200Cꦏ"},
		"a family of pictures":           {"👨\u200D👩\u200D👧", "👨\u200D👩\u200D👧"},
		"bytes that are no text":         {"\xff\u200B", "\xff\u200B"},
		"a control character is no mark": {"a\x00b", "a\x00b"},
	} {
		if got := domain.StripInvisible(tt.came); got != tt.want {
			t.Errorf("%s: got %q, want %q", name, got, tt.want)
		}
	}
}
