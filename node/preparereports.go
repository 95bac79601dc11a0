package node

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"os"
	"runtime/debug"
	"time"

	"serasi/node/casework"
	"serasi/node/report"
)

// prepareUpTo is the most cases for which a node holds the month's report in memory before anybody asks.
const prepareUpTo = 250_000

// isWorthPreparing is false for so few cases that counting them takes no time worth saving.
func isWorthPreparing(cases int) bool { return cases > 1000 && cases <= prepareUpTo }

func (h housekeeper) countMonths(ctx context.Context) {
	h.report(ctx, "the months could not be counted", h.reports.Prepare(ctx))
}

// prepareReports keeps the months counted until ctx ends. Reports are right without it, but whoever
// asked first after a start or after days of work would wait for all cases to be read.
func (h housekeeper) prepareReports(ctx context.Context) {
	every := time.NewTicker(time.Hour)
	defer every.Stop()
	for {
		if isWorthPreparing(h.index.Len()) {
			h.countMonths(ctx)
			debug.FreeOSMemory() // decoding the cases took as much as is kept of them
		}
		select {
		case <-ctx.Done():
			return
		case <-every.C:
		}
	}
}

// putReportsAside saves the next start from reading all cases for the report. Nobody may write any
// more. If it fails, that start reads them.
func (n *Node) putReportsAside() {
	if n.reports == nil || !isWorthPreparing(n.index.Len()) {
		return
	}
	program, err := programDigest()
	if err == nil {
		err = n.folder.DB.PutAside(context.Background(), func(tx casework.Tx, w io.Writer) error { return n.reports.PutAside(tx, program, w) })
	}
	if err != nil && !errors.Is(err, report.ErrNothingCounted) {
		n.folder.Log.Warn("the next start will count the months anew", "err", err)
	}
}

// resumeReports takes up what the last stop put aside, if it still holds.
func (n *Node) resumeReports() {
	aside, moment := n.folder.DB.TakeAside()
	if aside == nil {
		return
	}
	program, err := programDigest()
	if err == nil {
		n.found.resumed, err = n.reports.Resume(program, aside, moment)
	}
	if err != nil {
		n.folder.Log.Warn("the months are counted anew", "err", err)
	}
}

// programDigest stands for the rules of counting. A number for them could be forgotten when they change.
func programDigest() ([]byte, error) {
	program, err := os.Open("/proc/self/exe") // the one that runs, also after an upgrade has replaced its file
	if err != nil {
		return nil, err
	}
	sum := sha256.New()
	_, err = io.Copy(sum, program)
	return sum.Sum(nil), errors.Join(err, program.Close())
}
