package link

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// These tests are internal because they run a pacer without a socket, in simulated time. The package rpc has the
// tests on real TCP, which take minutes and need root.

const (
	simulatedFor   = 2 * time.Minute
	simulatedStep  = 5 * time.Millisecond
	disturbedFrom  = 23 * time.Second
	oneWay         = 12 * time.Millisecond
	modemIsFullAt  = 700 * time.Millisecond
	uplinkPerSec   = 250_000 // bytes, which is 2 Mbit/s
	slowedUpPerSec = uplinkPerSec / 4
)

var simulatedStart = time.Date(2027, 1, 4, 9, 0, 3, 0, time.UTC)

// A disturbance begins at disturbedFrom. Its functions get the time since then, and nil means that nothing changes.
type disturbance struct {
	wayBack    func(since time.Duration) time.Duration        // the queue there
	peerOffset func(since, queue time.Duration) time.Duration // of the receiver's clock
	ownOffset  func(since time.Duration) time.Duration        // of the sender's time of day
	isMute     bool                                           // the receiver answers no probe
	slows      bool                                           // the uplink falls to a quarter
}

// A reply is an acknowledgement of data, or the answer to a probe.
type reply struct {
	sent, due time.Duration
	bytes     int
	probe     probe
	there     time.Time
}

// A simulation is a sender with endless data, behind a modem with an endless buffer.
type simulation struct {
	disturbance
	pacer   pacer
	tcp     tcpState
	now     time.Duration
	emptyAt time.Duration // of the modem's buffer
	replies []reply       // on their way, in order
}

type simulated struct {
	share       float64 // of the uplink
	medianQueue time.Duration
	fullFor     time.Duration // in all
}

func simulate(d disturbance) (result simulated) {
	s := &simulation{pacer: newPacer(), tcp: tcpState{segment: maxSegment, rtt: 2 * oneWay, minRTT: 2 * oneWay}}
	for ; s.now < disturbedFrom; s.now += simulatedStep {
		s.step()
	}
	s.disturbance = d
	before := s.pacer.written
	var queues []time.Duration
	for ; s.since() < simulatedFor; s.now += simulatedStep {
		s.step()
		queues = append(queues, s.queue())
		if s.queue() > modemIsFullAt {
			result.fullFor += simulatedStep
		}
	}
	slices.Sort(queues)
	result.medianQueue = queues[len(queues)/2]
	result.share = float64(s.pacer.written-before) / simulatedFor.Seconds() / float64(s.perSecond())
	return result
}

func (s *simulation) since() time.Duration { return s.now - disturbedFrom }
func (s *simulation) queue() time.Duration { return max(0, s.emptyAt-s.now) }

func (s *simulation) perSecond() time.Duration {
	if s.slows {
		return slowedUpPerSec
	}
	return uplinkPerSec
}

func (s *simulation) step() {
	for len(s.replies) > 0 && s.replies[0].due <= s.now {
		s.receive(s.replies[0])
		s.replies = s.replies[1:]
	}
	now := moment{elapsed: s.now, wall: simulatedStart.Add(s.now)}
	if s.ownOffset != nil {
		now.wall = now.wall.Add(s.ownOffset(s.since()))
	}
	for s.pacer.room(s.tcp, now) > 0 {
		s.pacer.wrote(maxSegment, s.now)
		s.tcp.inFlight += maxSegment
		s.send(reply{bytes: maxSegment})
	}
	if asked, isDue := s.pacer.dueProbe(s.tcp, s.now); isDue && !s.isMute {
		s.send(reply{probe: asked})
	}
}

func (s *simulation) send(r reply) {
	s.emptyAt = s.now + s.queue() + time.Duration(r.bytes)*time.Second/s.perSecond()
	arrives := s.emptyAt + oneWay
	r.sent, r.due, r.there = s.now, arrives+oneWay, simulatedStart.Add(arrives)
	if s.wayBack != nil {
		r.due += s.wayBack(s.since())
	}
	if s.peerOffset != nil {
		r.there = r.there.Add(s.peerOffset(s.since(), s.queue()))
	}
	s.replies = append(s.replies, r)
}

func (s *simulation) receive(r reply) {
	if r.bytes == 0 {
		s.pacer.answered(r.probe, r.there, s.now)
		return
	}
	s.tcp.inFlight -= r.bytes
	s.tcp.rtt += (s.now - r.sent - s.tcp.rtt) / 8
}

// download is the queue of a TCP download, which fills a buffer of one second and backs off every eight seconds.
func download(since time.Duration) time.Duration {
	return min(since, 700*time.Millisecond+since%(8*time.Second)*3/80)
}

func downloadThatEnds(since time.Duration) time.Duration {
	return max(0, min(download(since), 41*time.Second-since))
}

func TestThePacerUsesTheUplinkAndKeepsItsQueueShort(t *testing.T) {
	jump := func(by time.Duration) func(_, _ time.Duration) time.Duration {
		return func(since, _ time.Duration) time.Duration { return by * min(1, since/(30*time.Second)) }
	}
	for name, d := range map[string]disturbance{
		"nothing":                          {},
		"a download":                       {wayBack: download},
		"a download that ends":             {wayBack: downloadThatEnds},
		"the uplink slows":                 {slows: true},
		"no answers":                       {isMute: true},
		"the other clock jumps ahead":      {wayBack: download, peerOffset: jump(time.Hour)},
		"the other clock jumps back":       {wayBack: download, peerOffset: jump(-time.Hour)},
		"the other clock jumps back a bit": {wayBack: download, peerOffset: jump(-400 * time.Millisecond)},
		"the own clock jumps": {wayBack: download, ownOffset: func(since time.Duration) time.Duration {
			return -3701 * time.Millisecond * (since / (30 * time.Second))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			got := simulate(d)
			t.Logf("%+v", got)
			isPolite := got.medianQueue <= 150*time.Millisecond && got.fullFor <= time.Second
			if got.share < 0.8 || !isPolite {
				t.Error("the document is slow, or the office waits")
			}
		})
	}
}

func TestAFalseClockDoesNotFillTheModem(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for name, offset := range map[string]func(since, queue time.Duration) time.Duration{
		"stands still":    func(since, _ time.Duration) time.Duration { return -since },
		"runs backwards":  func(since, _ time.Duration) time.Duration { return -2 * since },
		"runs slow":       func(since, _ time.Duration) time.Duration { return -since / 12 },
		"runs very slow":  func(since, _ time.Duration) time.Duration { return -since * 2 / 5 },
		"runs fast":       func(since, _ time.Duration) time.Duration { return since / 12 },
		"counts seconds":  func(since, _ time.Duration) time.Duration { return -since % time.Second },
		"keeps jumping":   func(since, _ time.Duration) time.Duration { return -since.Truncate(3*time.Second) / 10 },
		"hides the queue": func(_, queue time.Duration) time.Duration { return -queue },
		"is noisy":        func(_, _ time.Duration) time.Duration { return time.Duration(random.Int64N(int64(time.Second))) },
		"is random":       func(_, _ time.Duration) time.Duration { return time.Duration(random.Uint64()) },
	} {
		for beside, d := range map[string]disturbance{
			"alone": {}, "after a download": {wayBack: downloadThatEnds}, "when the uplink slows": {slows: true},
		} {
			t.Run(name+" "+beside, func(t *testing.T) {
				d.peerOffset = offset
				got := simulate(d)
				t.Logf("%+v", got)
				if got.fullFor > 5*time.Second || got.share < 0.3 {
					t.Error("the modem stays full, or the document stands still")
				}
			})
		}
	}
}

func TestProbesToAMemberAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var asked atomic.Int64
		r := prober{ask: func(ctx context.Context, _ string) (time.Time, error) {
			asked.Add(1)
			<-ctx.Done()
			return time.Time{}, errors.New("no answer")
		}}
		expectAsked := func(member string, want int64) {
			t.Helper()
			asked.Store(0)
			for range 100 {
				r.send(t.Context(), member, func(time.Time) { t.Error("a failed probe has an answer") })
			}
			synctest.Wait()
			if got := asked.Load(); got != want {
				t.Errorf("%d probes went to %s, want %d", got, member, want)
			}
		}
		expectAsked("GWA", maxOpenProbes)
		expectAsked("BTR", maxOpenProbes)
		<-time.After(probeTimeout + time.Second)
		expectAsked("GWA", 0)
		<-time.After(afterProbeFault)
		expectAsked("GWA", maxOpenProbes)
	})
}
