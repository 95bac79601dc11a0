package cli

import (
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/server/datadir"
)

// heardOfNode is what the node has said beside its answers. A command shares it with its steps.
type heardOfNode struct {
	mu         sync.Mutex // guards what follows
	zone       *time.Location
	noMajority string
	isQuiet    bool // the command says that by itself
}

// A listener reads the headers of each answer, so that every command says when there is no majority.
type listener struct {
	app  *App
	next http.RoundTripper
}

func (l listener) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := l.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	zone := answer.Header.Get("Serasi-Zone")
	if zone == "" { // a public call, or an earlier release
		return answer, nil
	}
	l.app.SetZone(zone)
	words, _ := url.PathUnescape(answer.Header.Get("Serasi-No-Majority")) // what cannot be read is not shown
	if words = format.Plain(words); l.app.noteMajority(words) {
		l.app.Tell("%s", l.app.Paint(terminal.Amber, words))
	}
	return answer, nil
}

// noteMajority reports whether the words are news that the command does not tell by itself.
func (h *heardOfNode) noteMajority(words string) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	isNews := words != "" && words != h.noMajority
	h.noMajority = words
	return isNews && !h.isQuiet
}

// TellsOfMajority is for a command whose own output says when there is none.
func (h *heardOfNode) TellsOfMajority() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.isQuiet = true
}

// NoMajority returns the node's sentence about missing voters, as of its last answer, or "".
func (h *heardOfNode) NoMajority() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.noMajority
}

// wasTold reports whether that sentence is on the screen already.
func (h *heardOfNode) wasTold(message string) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return !h.isQuiet && message != "" && strings.HasSuffix(h.noMajority, message)
}

// SetZone makes times those of a balai in the zone WIB, WITA or WIT. It ignores any other name.
func (h *heardOfNode) SetZone(name string) {
	zone, err := datadir.Zone(name)
	if err != nil {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.zone = zone
}

// Zone is the balai's time zone, as its node or its data folder says. Without either it is this machine's.
func (a *App) Zone() *time.Location {
	h := a.heardOfNode
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.zone == nil && a.URL == "" {
		name, _ := files.ReadRegular(a.Path("zone")) // a folder of an earlier release has none
		h.zone, _ = datadir.Zone(string(files.FirstLine(name)))
	}
	if h.zone == nil {
		return time.Local
	}
	return h.zone
}

// Time writes a time with its zone, and a zero time as nothing.
func (a *App) Time(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(a.Zone()).Format("2006-01-02 15:04 MST")
}

// Clock writes the time of day with its zone.
func (a *App) Clock(t time.Time) string { return t.In(a.Zone()).Format("15:04 MST") }

// Day writes the balai's date at a time.
func (a *App) Day(t time.Time) string { return t.In(a.Zone()).Format(time.DateOnly) }
