package cli

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestPhonesAreNamedBeforeAnAddressChanges(t *testing.T) {
	for answer, want := range map[string][]string{
		`{"items":[]}`: nil,
		`{"items":[{"label":"Biru","workers":["Ani","Budi"],"reported":true,"unsent":20},{"label":"Merah","workers":["Sri"]}]}`: {
			"Biru (Ani, Budi)", "unsent then: 20", "Merah (Sri)", "unsent then: unknown",
		},
		`no answer of a node`: {"address --phones"},
	} {
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, answer) }))
		var told strings.Builder
		a := &App{}
		a.Stderr, a.Lang = &told, "en"
		a.WarnOfPhones(t.Context(), a.NewClient(node.URL, node.Client()))
		node.Close()
		if want == nil && told.Len() > 0 {
			t.Errorf("without phones, it says %s", &told)
		}
		for _, words := range want {
			if !strings.Contains(told.String(), words) {
				t.Errorf("%q is not in %s", words, &told)
			}
		}
	}
}
