package integration_test

import (
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

var (
	votersAnswering = regexp.MustCompile(`(\d) dari 3 menjawab`)
	ongoingOutage   = regexp.MustCompile(`(?s)Server tidak menjawab.*?Masih berlangsung`)
)

// missingServers returns how many of three servers do not answer, by each part of the admin's pages.
func missingServers(get func(path string) string) map[string]int {
	const tag = ">Tidak tersambung<"
	health := get("/pantau")
	top, _, _ := strings.Cut(health, "</table>")
	oneIf := func(says bool) int {
		if says {
			return 1
		}
		return 0
	}
	history := 0
	for row := range strings.SplitSeq(get("/pantau/riwayat"), "<tr") {
		history += oneIf(ongoingOutage.MatchString(row))
	}
	return map[string]int{
		"the count":     int('3' - votersAnswering.FindStringSubmatch(top)[1][0]),
		"the headline":  oneIf(strings.Contains(top, "tidak menjawab. Per ")),
		"the advice":    oneIf(strings.Contains(top, "apakah servernya hidup, apakah jaringannya jalan")),
		"the rows":      strings.Count(top, tag),
		"the map":       max(0, strings.Count(health, `<path class="gone"`)-1), // its key has one more
		"Members":       strings.Count(get("/anggota"), tag),
		"the directory": strings.Count(get("/direktori"), "Server tidak tersambung"),
		"the history":   history,
	}
}

func TestTheAdminsPagesAgreeAtEveryMomentOfAnOutage(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil)
		leader := c.Leader()
		var followers []*nodetest.Balai
		for _, b := range c.Balai {
			if b != leader {
				followers = append(followers, b)
			}
		}
		here, lost := followers[0], followers[1]
		browser := newHomeBrowser(t)
		browser.send(http.MethodPost, here.URL()+"/masuk", url.Values{"login": {"admin"}, "password": {nodetest.Password}})
		get := func(path string) string {
			_, page := browser.send(http.MethodGet, here.URL()+path, nil)
			return page
		}
		// The clock stands still while the pages are read, so they all show one moment.
		watchUntil := func(missing int) {
			t.Helper()
			const settledAfter = 15 // looks
			looks := 0
			for began := time.Now(); time.Since(began) < 5*time.Minute; <-time.After(time.Second) {
				parts := missingServers(get)
				for part, count := range parts {
					if count != parts["the rows"] {
						t.Fatalf("after %v, %s differs from the rows: %v", time.Since(began), part, parts)
					}
				}
				if parts["the rows"] == missing {
					looks++
				}
				if looks == settledAfter {
					return
				}
			}
			t.Fatalf("the pages never say that %d servers are missing", missing)
		}
		c.Kill(lost.Code)
		watchUntil(1)
		lost.Start()
		watchUntil(0)
		c.Check()
	})
}
