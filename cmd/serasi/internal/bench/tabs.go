package bench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
)

// tabsWatched is how long the open tabs are measured.
const tabsWatched = 40 * time.Second

var partStamps = regexp.MustCompile(`data-stamp="(\w+)"`)

// An idleTab does what the script of a visible page with live parts does. Unlike that, it always reads the whole page again.
type idleTab struct {
	visitor       *benchVisitor
	path, updates string
	stamps        []string
	inbox, loads  int
}

func (t *idleTab) load(ctx context.Context) error {
	var page strings.Builder
	if err := t.visitor.fetch(ctx, t.path, nil, &page); err != nil {
		return err
	}
	t.loads++
	t.updates, t.stamps = updatesAddress.FindString(page.String()), nil
	for _, m := range partStamps.FindAllStringSubmatch(page.String(), -1) {
		t.stamps = append(t.stamps, m[1])
	}
	if len(t.stamps) == 0 {
		return errors.New("the page has no live part")
	}
	return nil
}

// update waits for one answer of the node, and loads the page if a part is out of date.
func (t *idleTab) update(ctx context.Context) error {
	var answer strings.Builder
	address := fmt.Sprintf("%s&cap=%s&kotak=%d", t.updates, strings.Join(t.stamps, "."), t.inbox)
	if err := t.visitor.fetch(ctx, address, nil, &answer); err != nil {
		return err
	}
	var news struct {
		Session  string `json:"session"`
		Inbox    int    `json:"inbox"`
		Outdated []int  `json:"outdated"`
	}
	if err := json.Unmarshal([]byte(strings.TrimPrefix(answer.String(), "data:")), &news); err != nil {
		return fmt.Errorf("read what has changed: %w", err)
	}
	if news.Session != "open" {
		return fmt.Errorf("the session of a tab is %s", news.Session)
	}
	t.inbox = news.Inbox
	if len(news.Outdated) == 0 {
		return nil
	}
	return t.load(ctx)
}

// follow keeps the tab current until ctx ends.
func (t *idleTab) follow(ctx context.Context) error {
	for poll.Pause(ctx, 300*time.Millisecond) == nil {
		if err := t.update(ctx); err != nil {
			return unlessEnded(ctx, err)
		}
	}
	return nil
}

// unlessEnded drops the error of a request that the end of ctx has broken off.
func unlessEnded(ctx context.Context, err error) error {
	select {
	case <-ctx.Done():
		return nil
	default:
		return err
	}
}

// idleTabs opens a page in so many tabs, and measures what they cost the node while nobody writes.
func (o *benchOffice) idleTabs(ctx context.Context, v *benchVisitor, path string, count int) ([]finding, error) {
	tabs := make([]idleTab, count)
	for i := range tabs {
		tabs[i] = idleTab{visitor: v, path: path}
		if err := tabs[i].load(ctx); err != nil {
			return nil, err
		}
	}
	before, err := o.Scrape(ctx, o.only.Code)
	if err != nil {
		return nil, err
	}
	began := time.Now()
	watched, stop := context.WithTimeout(ctx, tabsWatched)
	defer stop()
	errs := make([]error, count)
	var following sync.WaitGroup
	for i := range tabs {
		following.Go(func() { errs[i] = tabs[i].follow(watched) })
	}
	following.Wait()
	if err := errors.Join(errs...); err != nil {
		return nil, err
	}
	after, err := o.Scrape(ctx, o.only.Code)
	if err != nil {
		return nil, err
	}
	const processor = "process_cpu_seconds_total"
	share, reloads := (after[processor]-before[processor])/time.Since(began).Seconds(), 0
	for _, tab := range tabs {
		reloads += tab.loads - 1
	}
	note := fmt.Sprintf("%d tabs with %d live parts each, for %v", count, len(tabs[0].stamps), tabsWatched)
	return []finding{
		{"processor of the node beside idle tabs", 100 * share, "% of a core", note},
		{"pages that idle tabs read again", float64(reloads), "", note},
	}, nil
}
