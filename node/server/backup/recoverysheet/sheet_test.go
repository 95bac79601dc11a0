package recoverysheet_test

import (
	"errors"
	"os"
	"strings"
	"testing"

	"filippo.io/age"

	"serasi/node/server/backup/recoverysheet"
)

// golden returns a sheet of format 1 and its key, which protects nothing.
func golden(t testing.TB) (sheet, identity string, lines [recoverysheet.LineCount]string) {
	t.Helper()
	text, err := os.ReadFile("testdata/sheet-1.txt")
	key, keyErr := os.ReadFile("testdata/sheet-1.key")
	lines, linesErr := recoverysheet.Lines(string(key))
	if err := errors.Join(err, keyErr, linesErr); err != nil {
		t.Fatal(err)
	}
	return string(text), strings.TrimSpace(string(key)), lines
}

func TestBothKindsOfKeyComeBackFromTheirSheet(t *testing.T) {
	hybrid, _ := age.GenerateHybridIdentity()
	classic, _ := age.GenerateX25519Identity()
	for _, identity := range []string{hybrid.String(), classic.String()} {
		text, err := recoverysheet.Page{Balai: "SRK", Identity: "# a comment\n" + identity + "\n"}.Text()
		if err != nil {
			t.Fatal(err)
		}
		if got, err := recoverysheet.Parse(text); got != identity {
			t.Errorf("%q, %v; want %q", got, err, identity)
		}
	}
	if _, err := recoverysheet.Lines(hybrid.String() + "\n" + classic.String()); !errors.Is(err, recoverysheet.ErrNoKey) {
		t.Errorf("a sheet for one of two keys would lose the other: %v", err)
	}
}

func TestASheetIsReadAsPeopleTypeIt(t *testing.T) {
	sheet, identity, lines := golden(t)
	bare := strings.Join(lines[:], "\n")
	for name, text := range map[string]string{
		"as printed":    sheet,
		"from Windows":  strings.ReplaceAll(sheet, "\n", "\r\n"),
		"small letters": strings.ToLower(bare),
		"no spaces":     strings.ReplaceAll(bare, " ", ""),
		"dashes":        strings.ReplaceAll(bare, " ", "-"),
		"look-alikes":   strings.NewReplacer("0", "O", "L", "1", "8", "B").Replace(bare),
	} {
		if got, err := recoverysheet.Parse(text); got != identity {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
	if _, err := recoverysheet.Parse(strings.Replace(sheet, lines[2], "", 1)); !errors.Is(err, recoverysheet.LineError{Line: 3}) {
		t.Errorf("without the third line: %v", err)
	}
}

func TestEveryWrongOrSwappedCharacterIsFoundInItsLine(t *testing.T) {
	_, _, lines := golden(t)
	for n, printed := range lines {
		line := strings.ReplaceAll(printed, " ", "")
		mistakes := []string{lines[(n+1)%4], lines[(n+2)%4], lines[(n+3)%4], line[1:], line + "Q"}
		for i := range len(line) {
			for _, wrong := range "ACDEFGHJKLMNPQRSTUVWXYZ023456789" {
				mistakes = append(mistakes, line[:i]+string(wrong)+line[i+1:])
			}
			for j := range i {
				swapped := []byte(line)
				swapped[i], swapped[j] = swapped[j], swapped[i]
				mistakes = append(mistakes, string(swapped))
			}
		}
		for _, typed := range mistakes {
			if accepted := recoverysheet.CheckLine(n+1, typed) == nil; accepted != (typed == line) {
				t.Errorf("line %d is %s; %s accepted: %v", n+1, line, typed, accepted)
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	sheet, _, _ := golden(f)
	f.Add(sheet)
	f.Fuzz(func(t *testing.T, text string) {
		identity, err := recoverysheet.Parse(text)
		if err != nil {
			return
		}
		lines, err := recoverysheet.Lines(identity)
		if again, _ := recoverysheet.Identity(lines); err != nil || again != identity {
			t.Errorf("%q came back as %q: %v", identity, again, err)
		}
	})
}
