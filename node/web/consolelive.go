package web

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/health"
	"serasi/node/web/words"
)

// What changes on a page of the network while somebody looks at it. The script replaces
// figures in place and only announces other changes, so that the page does not move while
// somebody reads it. Without script the page is a complete snapshot.

// refreshEvery is how often an open page is told what has changed.
const refreshEvery = 5 * time.Second

// figure is one of them: its words, and the kind of its tag if it has one.
type figure struct {
	Text string `json:"t"`
	Kind string `json:"k,omitempty"`
}

// figures are all figures of the pages about the network, by where they stand.
func (v *visit) figures(c health.Checkup) map[string]figure {
	all := map[string]figure{
		"lamp":  {v.inWords(string(c.Lamp)), lampKind(c.Lamp)},
		"at":    {Text: words.Time(v.ctx, c.At)},
		"alone": {Text: v.n("console.days", c.Alone.Days, "limit", c.Alone.Limit)},
	}
	if g := c.Group; g != nil {
		all["leader"] = figure{Text: cmp.Or(string(g.Leader), v.t("console.unknown"))}
		all["voters"] = figure{Text: v.t("console.of", "have", strconv.Itoa(g.Reachable), "all", strconv.Itoa(g.Voters))}
		all["event"] = figure{Text: v.t("console.of", "have", strconv.FormatUint(g.Event, 10), "all", strconv.FormatUint(g.Newest, 10))}
		all["term"] = figure{Text: strconv.FormatUint(g.Term, 10)}
		all["elections"] = figure{Text: strconv.Itoa(g.Elections)}
	}
	for _, b := range c.Balais {
		at := "." + string(b.Balai)
		all["lamp"+at] = figure{v.inWords(string(b.Lamp)), lampKind(b.Lamp)}
		all["heard"+at] = figure{Text: v.lastHeard(b)}
		all["trip"+at] = figure{Text: trip(b)}
		if !b.Heard.IsZero() {
			all["when"+at] = figure{Text: words.Time(v.ctx, b.Heard)}
		}
		all["event"+at] = figure{Text: strconv.FormatUint(b.Event, 10)}
	}
	return all
}

// lastHeard says when a balai was last heard, by whom and how.
func (v *visit) lastHeard(b health.Contact) string {
	if b.Heard.IsZero() {
		return v.t("console.never")
	}
	return words.Time(v.ctx, b.Heard) + " " + v.t("console.by", "balai", string(b.By), "way", v.inWords(b.Way))
}

// stateOf names what a page of the network is about: its causes and its balai.
// If that changes, replacing figures is not enough.
func stateOf(c health.Checkup) string {
	var parts []string
	for _, a := range c.Ailments {
		parts = append(parts, a.Code+" "+string(a.Balai)+" "+string(a.Severity))
	}
	for _, b := range c.Balais {
		parts = append(parts, string(b.Balai)+" "+lampKind(b.Lamp))
	}
	slices.Sort(parts)
	return strings.Join(parts, ";")
}

// tellState writes what has changed since the figures that were told, and returns
// those that are told now. Whoever may not see the network is told nothing.
func (v *visit) tellState(told map[string]figure) (map[string]figure, error) {
	c, err := v.checkup()
	if err != nil {
		return told, nil
	}
	now, news := v.figures(c), map[string]figure{}
	for id, f := range now {
		if told[id] != f {
			news[id] = f
		}
	}
	if len(news) == 0 {
		return now, nil
	}
	line, err := json.Marshal(struct {
		State   string            `json:"state"`
		Figures map[string]figure `json:"figures"`
	}{stateOf(c), news})
	if err != nil {
		return told, err
	}
	_, err = fmt.Fprintf(v.w, "event: state\ndata: %s\n\n", line)
	return now, err
}
