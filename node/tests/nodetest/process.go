package nodetest

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"serasi/node/platform/loop"
	"serasi/node/server"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// A process stands for serasi run. Most nodes ask to be opened again only when a test makes them, and are left to
// Revive or Gone. A reverted node asks whenever a voter tells it of the revert, so its process reopens it unasked.
type process struct {
	config  datadir.Config
	reopens bool

	wasReopened atomic.Bool // since the last WaitReopened
	isRunning   atomic.Bool

	mu       loop.Mutex // guards what follows if the process reopens, and is held while it does
	node     *server.Node
	isClosed bool
	replaced chan struct{} // closed when a newly opened node has taken the place of node
}

// hold returns the node, which stays open until release is called.
func (p *process) hold() (node *server.Node, release func()) {
	if !p.reopens {
		return p.node, func() {}
	}
	p.mu.Lock()
	return p.node, p.mu.Unlock
}

func (p *process) open() error {
	_, release := p.hold()
	defer release()
	node, err := server.Open(p.config)
	p.node, p.replaced = node, make(chan struct{})
	p.isRunning.Store(err == nil)
	return err
}

// run returns when ctx has ended, or the node has ended and is not reopened.
func (p *process) run(ctx context.Context, l *life) error {
	defer p.isRunning.Store(false)
	for {
		ended := p.node.Run(ctx)
		isStopped := ctx.Err() != nil || l.dead()
		if isStopped || !p.reopens || !errors.Is(ended, member.ErrAgain) {
			return ended
		}
		l.b.c.T.Logf("%s opens again: %v", l.b.Code, ended)
		if err := p.reopen(l.b); err != nil {
			return fmt.Errorf("open the node again: %w", err)
		}
	}
}

func (p *process) reopen(b *Balai) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.close(); err != nil {
		b.c.T.Logf("close %s: %v", b.Code, err)
	}
	b.http.CloseIdleConnections()
	node, err := server.Open(p.config)
	if err != nil {
		return err
	}
	close(p.replaced)
	p.node, p.isClosed, p.replaced = node, false, make(chan struct{})
	p.wasReopened.Store(true)
	return nil
}

// close must not be called while the node runs.
func (p *process) close() error {
	if p.isClosed {
		return nil
	}
	p.isClosed = true
	return p.node.Close()
}

// repeatAfterReopening calls try, and once more if it has failed and the node is then reopened, as a patient user does.
func (l *life) repeatAfterReopening(ctx context.Context, try func() error) error {
	p := l.process
	if !p.reopens || !p.isRunning.Load() {
		return try()
	}
	p.mu.Lock()
	replaced := p.replaced
	p.mu.Unlock()
	err := try()
	if err == nil {
		return nil
	}
	select {
	case <-replaced:
		return try()
	case <-ctx.Done():
	case <-l.ctx.Done():
	case <-time.After(quit()):
	}
	return err
}
