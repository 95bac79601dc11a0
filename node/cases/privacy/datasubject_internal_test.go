package privacy

import "testing"

func FuzzCaseNumber(f *testing.F) {
	for _, typed := range []string{"SRK-2026-00012", "srk 2026 12", "\ufeffNo. kasus: SRK–2026–012.\r\n", "srk2026/12"} {
		if got := tidyNumber(typed); got != "SRK-2026-00012" {
			f.Errorf("%q is read as %q", typed, got)
		}
		f.Add(typed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		if got := tidyNumber(typed); got != "" && (!caseNumber.MatchString(got) || len(got) < len("S-2026-00012")) {
			t.Errorf("%q is read as %q", typed, got)
		}
	})
}
