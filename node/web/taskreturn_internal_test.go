package web

import (
	"net/url"
	"strings"
	"testing"
)

func FuzzParseTaskRef(f *testing.F) {
	for _, origin := range []string{"", "/", "/?bagian=nanti", "//elsewhere.invalid", `/"><b>`, "/\t/x"} {
		f.Add(strings.Repeat("a", taskKeyLength) + origin)
	}
	f.Fuzz(func(t *testing.T, text string) {
		ref := parseTaskRef(text)
		if ref == "" {
			return
		}
		if to, err := url.Parse(ref.origin()); err != nil || to.Host != "" || strings.Count(ref.hiddenField(), "<") != 1 {
			t.Errorf("%q is accepted", text)
		}
	})
}
