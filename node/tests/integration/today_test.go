package integration_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"sync"
	"testing"

	"serasi/node/domain"
	serverbench "serasi/node/server/bench"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/wait"
)

// BenchmarkFirstPage asks for the first page of a social worker with forty cases and a
// draft, in a balai with few others and with very many, alone and sixteen at once.
func BenchmarkFirstPage(b *testing.B) {
	for _, cases := range []int{2_000, 20_000, 200_000} {
		b.Run(fmt.Sprintf("cases=%d", cases), func(b *testing.B) { benchFirstPage(b, cases) })
	}
}

func benchFirstPage(b *testing.B, cases int) {
	srk := nodetest.Start(b, nil, "SRK").Of("SRK")
	srk.Stop()
	srk.Adjust(func(c *datadir.Config) {
		if err := serverbench.FillInvented(b.Context(), *c, cases); err != nil {
			b.Fatal(err)
		}
	})
	srk.Start()
	var last domain.Case
	for i := range 40 {
		last = srk.Open(fmt.Sprintf("Suparti %d", i), map[string]any{"urgency": domain.Within24h})
	}
	jar, err := cookiejar.New(nil)
	if err != nil {
		b.Fatal(err)
	}
	browser := &http.Client{Jar: jar, Transport: &http.Transport{MaxIdleConnsPerHost: 16}}
	read := func(r *http.Response, err error) {
		if err != nil {
			b.Error(err)
			return
		}
		page, err := io.ReadAll(r.Body)
		_ = r.Body.Close()
		if err != nil || r.StatusCode != http.StatusOK || !strings.Contains(string(page), "Suparti") {
			b.Errorf("%d, %v", r.StatusCode, err)
		}
	}
	if signedIn, err := browser.PostForm(srk.URL()+"/masuk", url.Values{"login": {"worker"}, "password": {nodetest.Password}}); err == nil {
		_ = signedIn.Body.Close()
	}
	wait.For(b, "the node to know what waits", func() bool {
		r, err := browser.Get(srk.URL() + "/")
		return err == nil && r.Body.Close() == nil && r.StatusCode == http.StatusOK
	})
	saved, err := browser.PostForm(srk.URL()+"/draf", url.Values{"_draf": {"catatan"}, "_kasus": {string(last.ID)}, "text": {"x"}})
	if err != nil || saved.StatusCode != http.StatusNoContent {
		b.Fatalf("the draft was not saved: %v, %v", saved, err)
	}
	_ = saved.Body.Close()
	for _, at := range []int{1, 16} {
		b.Run(fmt.Sprintf("at=%d", at), func(b *testing.B) {
			for b.Loop() {
				var all sync.WaitGroup
				for range at {
					all.Go(func() { read(browser.Get(srk.URL() + "/")) })
				}
				all.Wait()
			}
		})
	}
}
