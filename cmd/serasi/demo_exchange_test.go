package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/tests/nodetest/wait"
)

// seeTheExchange looks at what the demo shows of the balai together, on the pages where a visitor would.
func seeTheExchange(t *testing.T, f demoFile) {
	t.Helper()
	home := f.Nodes[0].URL
	country := browseAs(t, home, demo.MinistryLogin, f.Password)
	for back := 1; back <= 3; back++ {
		month := demo.MonthBefore(time.Now().In(format.WIB), back)
		if page := country("/nasional/" + month); !strings.Contains(page, "Kartini") || !strings.Contains(page, "/nasional/"+month+"/unduh") {
			t.Errorf("the ministry has no figures of %s", month)
		}
	}

	lead := browseAs(t, home, "peksos", f.Password)
	found := regexp.MustCompile(`href="(/kasus/[0-9a-f]{32}/telusur)[^"]*"`)
	wait.For(t, "a notice of another balai to pair with ours", func() bool {
		return slices.ContainsFunc(found.FindAllStringSubmatch(lead("/"), -1), func(link []string) bool {
			return strings.Contains(lead(link[1]), "Pangudi Luhur")
		})
	})

	officer := browseAs(t, home, "ppdp", f.Password)
	wait.For(t, "a withdrawal that a balai has done and a clinic has yet to hear of", func() bool {
		var all string
		noticeLink := regexp.MustCompile(`href="(/privasi/terusan/[0-9a-f]{32})"`)
		for _, link := range noticeLink.FindAllStringSubmatch(officer("/privasi?jenis=terusan"), -1) {
			all += officer(link[1])
		}
		return !strings.Contains(all, "Belum menjawab") && strings.Contains(all, "Antasena") && strings.Contains(all, "Klinik Tumbuh Kembang") &&
			strings.Contains(all, "Belum disurati")
	})
}

// endsWithTheMinistry wants its page as the last scene before the addresses.
func endsWithTheMinistry(t *testing.T, said string) {
	t.Helper()
	story, _, _ := strings.Cut(said, "Five balai are at work")
	lines := strings.Split(strings.TrimSpace(story), "\n")
	if last := lines[len(lines)-1]; !strings.Contains(last, "sees the whole country") || !strings.HasSuffix(last, "/nasional") {
		t.Errorf("the story ends with: %s", last)
	}
}
