package terminal

import (
	"bytes"
	"strings"
	"testing"
)

// What others wrote cannot drive the terminal, nor leave its cell.
func TestTableIsPlain(t *testing.T) {
	tests := map[string]struct {
		plain bool
		cell  string
		want  string
	}{
		"a name":         {false, "Paimin", "NAME\nPaimin\n"},
		"nothing":        {false, "", "NAME\n-\n"},
		"two lines":      {false, "a\nb", "NAME\na b\n"},
		"a tab":          {true, "a\tb", "NAME\na b\n"},
		"escape":         {false, "\x1b[2Jx", "NAME\n[2Jx\n"},
		"right to left":  {false, "a\u202eb", "NAME\nab\n"},
		"another C1":     {false, "a\u009bb", "NAME\nab\n"},
		"letters remain": {false, "Nur ‘Aisyah é", "NAME\nNur ‘Aisyah é\n"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			var out bytes.Buffer
			a := New(nil, strings.NewReader(""), &out, &bytes.Buffer{})
			a.Plain = tt.plain
			if err := a.Table([]string{"NAME"}, [][]string{{tt.cell}}); err != nil || out.String() != tt.want {
				t.Errorf("%q, %v; want %q", out.String(), err, tt.want)
			}
		})
	}
}
