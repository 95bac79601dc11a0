package pages_test

import (
	"encoding/json"
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
	"serasi/node/web"
)

// largestHouse is how many live parts each page of an openTabs has.
const largestHouse = 500

// openTabs is a site with two pages that answer with nothing but their stamps.
type openTabs struct {
	*webtest.World
	changes *web.Changes
	updates string
}

func resident(i int) domain.CaseID { return domain.CaseID(fmt.Sprintf("%032x", i)) }

func newOpenTabs(t *testing.T) openTabs {
	t.Helper()
	pages := web.NewRouter(func(v *web.PageRequest) *web.PageRequest { return v })
	add := func(path string, stamp func(web.Stamper, int) string) {
		pages.Page("GET "+path, func(v *web.PageRequest) error {
			stamper, stamps := web.NewStamper(v), make([]string, largestHouse)
			for i := range stamps {
				stamps[i] = stamp(stamper, i)
			}
			return v.SendBytes("text/plain", []byte(strings.Join(stamps, ".")))
		}, web.OnlyHelp, web.NoRight)
	}
	add("/round", func(s web.Stamper, i int) string { return s.Stamp([]domain.CaseID{resident(i)}, time.Time{}) })
	add("/unshared", func(s web.Stamper, _ int) string { return s.StampWhile(func() bool { return true }) })
	o := openTabs{changes: web.NewChanges()}
	o.World = webtest.New(t, func(c *webtest.Config) {
		c.Changes = o.changes
		c.Sections = append(c.Sections, pages.Section())
	})
	o.SignIn()
	o.updates = html.UnescapeString(webtest.Between(o.Get("/akun").HTML, `data-live="`, `"`))
	return o
}

// wantOutdated checks which of its parts a tab is told to read again.
func (o openTabs) wantOutdated(tab webtest.Answer, want ...int) {
	o.T.Helper()
	var update struct {
		Session  string `json:"session"`
		Outdated []int  `json:"outdated"`
	}
	o.OK(json.Unmarshal([]byte(strings.TrimPrefix(o.Get(o.updates+"&cap="+tab.HTML).HTML, "data:")), &update))
	if got := update.Outdated; update.Session != "open" || !slices.Equal(got, want) {
		o.T.Fatalf("the session is %s, and %d parts are out of date, first %v; want %d",
			update.Session, len(got), got[:min(len(got), 3)], len(want))
	}
}

func TestManyTabsOnOneRoundReadNothingAgain(t *testing.T) {
	o := newOpenTabs(t)
	var tabs []webtest.Answer
	for range 50 { // 25,000 parts, which is more than the table of stamps holds
		tabs = append(tabs, o.Get("/round"))
		o.changes.Wrote(table.Rounds, string(resident(largestHouse)), "of somebody in another house")
		o.Now = o.Now.Add(10 * time.Second)
	}
	for _, tab := range tabs {
		o.wantOutdated(tab)
	}
}

func TestADoseOutdatesItsRowInEveryTabThatIsOlder(t *testing.T) {
	o := newOpenTabs(t)
	first, second := o.Get("/round"), o.Get("/round")
	o.changes.Wrote(table.Rounds, string(resident(7)), "a dose")
	later := o.Get("/round")
	o.wantOutdated(first, 7)
	o.wantOutdated(second, 7)
	o.wantOutdated(later)
}

func TestAnotherReaderDoesNotProlongAStamp(t *testing.T) {
	o := newOpenTabs(t)
	first := o.Get("/round")
	o.Now = o.Now.Add(29 * time.Minute)
	later := o.Get("/round")
	o.wantOutdated(first)
	o.Now = o.Now.Add(time.Minute)
	all := make([]int, largestHouse)
	for i := range all {
		all[i] = i
	}
	o.wantOutdated(first, all...)
	o.wantOutdated(later)
}

func TestTheStampsOfClosedTabsMakeRoomFirst(t *testing.T) {
	o := newOpenTabs(t)
	open := o.Get("/round")
	for range 50 {
		o.Get("/unshared")
		o.wantOutdated(open)
	}
}
