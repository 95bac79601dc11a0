package demo

import (
	"context"
	"sync"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
)

// reportEvery is the longest that the terminal is silent while the demo is being set up.
const reportEvery = 10 * time.Second

// A milestone is how far a start of the demo has come.
type milestone int

const (
	begun     milestone = iota
	twoBalai            // the founder and its neighbour can hand over
	fiveBalai           // all balai have their people
	checked             // the transfers in the terminal are played and checked
)

// progress is what the start page knows. It is a copy, because the demo goes on changing its State.
type progress struct {
	Reached            milestone
	Balai              []*Node // with their names and addresses only
	HomeCode, AppToken string
	Relayed            []client.Member
	IsOutdated         bool // an earlier release made the folder, which lacks people of the stories
}

func (d *Cluster) reach(m milestone, relayed ...client.Member) {
	p := &progress{Reached: m, Relayed: relayed, HomeCode: d.State.HomeCode, AppToken: d.State.AppToken}
	p.IsOutdated = d.State.Ready && d.State.Tours != toursVersion
	for _, n := range d.State.Nodes {
		p.Balai = append(p.Balai, &Node{Code: n.Code, Name: n.Name, People: n.People, Public: n.Public})
	}
	d.progress.Store(p)
}

// percent weighs the steps roughly by their time. The past takes longest.
func (d *Cluster) percent(p *progress) int {
	past := int(d.pastPercent.Load())
	rest := map[milestone]int{begun: past * 7 / 10, twoBalai: 10 + past*7/10, fiveBalai: 90, checked: 100}[p.Reached]
	played := int(d.transfersPercent.Load()) * transfersShare / 100
	return played + rest*(100-played)/100
}

// doing says in Indonesian and English what the demo is at.
func (p *progress) doing() [2]string {
	return map[milestone][2]string{
		begun: {"Server pertama sedang disiapkan.", "The first servers are being set up."},
		twoBalai: {
			"Magelang dan Gowa siap. Riwayat Surakarta sedang diisi.",
			"Magelang and Gowa are ready. Surakarta's history is being entered.",
		},
		fiveBalai: {
			"Beberapa rujukan terakhir sedang diisi. Sesudah itu Anda dapat memutus listrik.",
			"The last few transfers are being entered. After that you can cut the power.",
		},
	}[p.Reached]
}

// reportProgress prints how far the setup is, at each milestone and in between. It prints nothing after stop has returned.
func (d *Cluster) reportProgress(ctx context.Context) (stop func()) {
	if !d.isBrief {
		return func() {}
	}
	ctx, cancel := context.WithCancel(ctx)
	var reporter sync.WaitGroup
	reporter.Go(func() {
		var reported milestone
		var reportedAt time.Time
		for poll.Pause(ctx, 250*time.Millisecond) == nil {
			p := d.progress.Load()
			if p.Reached == reported && time.Since(reportedAt) < reportEvery {
				continue
			}
			reported, reportedAt = p.Reached, time.Now()
			doing := p.doing()
			d.Tell("  %3d%%  %s", d.percent(p), d.T(doing[0], doing[1]))
		}
	})
	return func() {
		cancel()
		reporter.Wait()
	}
}
