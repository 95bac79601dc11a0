package web

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/health"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const (
	watchPath    = "/pantau"
	watchingPath = watchPath + "/kabar"
)

func (s *Site) watchRoutes() {
	s.page("GET "+watchPath, (*visit).watchPage, "watch", access.Watch)
	s.page("GET "+watchPath+"/{balai}", (*visit).watchedPage, "watch", access.Watch)
	s.page("GET "+watchingPath, unfilled((*visit).showWatching), "getWatching", access.Watch)
	s.page("POST "+watchingPath, (*visit).saveWatching, "setWatching", access.Watch)
	for old, place := range map[string]string{"/simpul": "", "/simpul/{balai}": "/", "/konsensus": "?buka=1#konsensus", "/hijau": "/{own}#hijau"} {
		s.page("GET "+old, func(v *visit) error {
			if _, err := v.watch(); err != nil {
				return err
			}
			below := strings.Replace(place, "{own}", string(v.cfg.Balai), 1)
			return v.to(watchPath + below + url.PathEscape(v.part("balai")))
		}, "watch", access.Watch)
	}
	s.liveState((*visit).tellState)
}

// watch is how all balai are, in the visitor's language.
func (v *visit) watch() (health.Watch, error) {
	w, err := v.cfg.Console.Watch(v.ctx, v.by)
	return w.In(v.display.Lang), err
}

// onlyWatches reports whether the visitor has no other work here.
func (v *visit) onlyWatches() bool { return slices.Equal(v.by.Roles, []casework.Role{access.Watcher}) }

// watchProps make a page follow the federation: it says when it is outdated, and reloads itself for a reader who asked.
func (v *visit) watchProps(w health.Watch) ui.PageProps {
	p := ui.PageProps{Title: v.t("watch.title"), State: stateOf(w)}
	if v.query("tiap") == "30" {
		p.Again = 30
	}
	return p
}

// stateOf names all that is wrong. An open page is told when that changes, and does not move under its reader.
func stateOf(w health.Watch) string {
	sum := crc32.NewIEEE()
	fmt.Fprint(sum, len(w.Federation))
	for _, item := range w.Readiness {
		fmt.Fprint(sum, item.Holds())
	}
	for _, b := range w.Balais {
		fmt.Fprint(sum, b.Balai, b.Condition, b.IsReady())
		for _, a := range b.Ailments {
			fmt.Fprint(sum, a.Code)
		}
	}
	return fmt.Sprintf("%x", sum.Sum32())
}

// tellState writes the state if it differs from what was told, and returns it. Whoever may not watch is told nothing.
func (v *visit) tellState(told string) (string, error) {
	w, err := v.watch()
	if err != nil || stateOf(w) == told {
		return told, nil
	}
	_, err = fmt.Fprintf(v.w, "event: state\ndata: %s\n\n", stateOf(w))
	return stateOf(w), err
}

func (v *visit) watchPage() error {
	w, err := v.watch()
	if err != nil {
		return err
	}
	var counts []string
	for _, c := range []health.Condition{health.Ill, health.Ailing, health.Unheard, health.Unstated, health.Well} {
		if n := len(w.Those(c)); n > 0 {
			counts = append(counts, v.n("watch.count."+string(c), n))
		}
	}
	if n := countOf(w.Balais, health.Watched.IsUnready); n > 0 {
		counts = append(counts, v.n("readiness.unready.count", n))
	}
	p := v.watchProps(w)
	p.OwnHead = true
	lead := v.t("watch.lead", "all", len(w.Balais), "counts", strings.Join(counts, ", "), "when", words.Time(v.ctx, w.At))
	return v.show(p, watchBody(v, w, lead))
}

// watchedPage is one balai. Of this one, whoever runs its node also sees what only the node itself knows.
func (v *visit) watchedPage() error {
	w, err := v.watch()
	b, found := w.Of(casework.BalaiCode(v.part("balai")))
	if err == nil && !found {
		err = casework.NotFound.Because("there is no such balai")
	}
	var own *ownNode
	if err == nil && b.Balai == w.Balai && v.may(casework.ManageNode) {
		own = &ownNode{}
		if own.Checkup, err = v.cfg.Console.Checkup(v.ctx, v.by); err == nil {
			own.report, own.Checkup = own.Report(v.display.Lang, v.cfg.Zone), own.In(v.display.Lang)
			own.used, err = v.cfg.Console.Footprint(v.ctx, v.by)
		}
	}
	if err != nil {
		return err
	}
	p := v.watchProps(w)
	p.Title, p.Head = p.Title+": "+string(b.Balai), v.conditionHeading(b)
	p.Lead = words.Dotted(b.Town, string(b.Balai))
	return v.show(p, watchedBody(v, w, b, own))
}

type ownNode struct {
	health.Checkup
	used   health.Footprint
	report string // to send to whoever helps
}

// remedy does the first step itself where one press can, and else leads there.
func (v *visit) remedy(a health.Ailment) ui.Act {
	switch page := watchPath + "/" + string(a.Balai); {
	case !v.may(casework.ManageNode) || a.By != v.cfg.Balai:
	case a.Code == "outbox.old", a.Code == "packet.waiting":
		return ui.PostTo("/antrean/sekarang", v.t("queue.now"))
	case a.Balai != "" && page != v.r.URL.Path:
		return ui.GoTo(page, v.t("console.look", "balai", string(a.Balai)))
	case a.Page != "" && a.Page != v.r.URL.Path:
		return ui.GoTo(a.Page, v.t("console.go"))
	}
	return ui.Act{}
}

func (v *visit) showWatching(f *ui.Form) error {
	w, err := v.watch()
	chosen, also := v.cfg.Console.Watching(v.ctx, v.by)
	alerts, too := v.cfg.People.Alerts(v.ctx, v.by)
	if err = cmp.Or(err, also, too); err != nil {
		return err
	}
	all := mapped(w.Balais, func(b health.Watched) ui.Option {
		return ui.Option{Value: string(b.Balai), Label: words.Dotted(b.Name, b.Town)}
	})
	if !f.Bad() {
		ui.Fill(f, chosen, "balai")
		f.Set("all", strconv.FormatBool(chosen.All))
	}
	slices.SortFunc(all, func(a, b ui.Option) int { return cmp.Compare(a.Label, b.Label) })
	return v.show(ui.PageProps{Title: v.t("watch.tell"), Lead: v.t("watch.tell.lead"), Form: f}, watchingBody(v, f, all, alerts))
}

func (v *visit) saveWatching() error {
	f := v.plain()
	chosen := access.Watching{All: f.Has("all", "true"), Balai: ui.Chosen[casework.BalaiCode](f, "balai")}
	_, err := v.cfg.Console.SetWatching(v.ctx, v.by, chosen)
	return v.finish(f, err, v.showWatching, watchPath, v.t("watch.tell.saved"))
}
