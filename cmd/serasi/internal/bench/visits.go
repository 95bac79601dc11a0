package bench

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
)

var visitKinds = [...]struct {
	name  string
	visit func(context.Context, *benchVisitor) error
}{
	{"Today", func(ctx context.Context, v *benchVisitor) error { return v.visit(ctx, "/", nil) }},
	{"the case list", func(ctx context.Context, v *benchVisitor) error { return v.visit(ctx, ownList, nil) }},
	{"a case", func(ctx context.Context, v *benchVisitor) error { return v.visit(ctx, v.cases[0], nil) }},
	{"a note", func(ctx context.Context, v *benchVisitor) error { return v.writeNote(ctx, "progress") }},
}

// visits time the pages of staff who work while something else is measured.
type visits struct {
	stop  context.CancelFunc
	ended chan struct{}
	took  [len(visitKinds)][]float64 // milliseconds
	err   error
}

// startVisits makes each kind of visit in turn, until stop or findings is called.
func startVisits(ctx context.Context, visitors []*benchVisitor) *visits {
	ctx, stop := context.WithCancel(ctx)
	v := &visits{stop: stop, ended: make(chan struct{})}
	go func() {
		defer close(v.ended)
		for turn := 0; len(visitors) > 0 && v.err == nil; turn++ {
			if poll.Pause(ctx, 100*time.Millisecond) != nil {
				return
			}
			v.visit(ctx, visitors[turn%len(visitors)], turn/len(visitors))
		}
	}()
	return v
}

func (v *visits) visit(ctx context.Context, visitor *benchVisitor, turn int) {
	kind := turn % len(visitKinds)
	began := time.Now()
	err := visitKinds[kind].visit(ctx, visitor)
	if ctx.Err() == nil {
		v.took[kind], v.err = append(v.took[kind], time.Since(began).Seconds()*1000), err
	}
}

func (v *visits) findings() ([]finding, error) {
	v.stop()
	<-v.ended
	all := slices.Concat(v.took[:]...)
	if len(all) == 0 {
		return nil, v.err
	}
	slices.Sort(all)
	var medians []string
	for kind, took := range v.took {
		if len(took) > 0 {
			medians = append(medians, fmt.Sprintf("%s %.0f", visitKinds[kind].name, middle(took)))
		}
	}
	note := fmt.Sprintf("%d pages; p50: %s", len(all), strings.Join(medians, ", "))
	return []finding{{"a page of other staff meanwhile, p95", all[len(all)*95/100], "ms", note}}, v.err
}
