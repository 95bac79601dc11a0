package cli

import (
	"context"
	"os"
	"os/signal"
	"sync"
	"syscall"
)

// OnSIGHUP calls do at each SIGHUP, until the function it returns is called; that
// one waits for a call under way.
func OnSIGHUP(do func()) (stop func()) {
	hup, end := make(chan os.Signal, 1), make(chan struct{})
	signal.Notify(hup, syscall.SIGHUP)
	var all sync.WaitGroup
	all.Go(func() {
		for {
			select {
			case <-hup:
				do()
			case <-end:
				return
			}
		}
	})
	return func() {
		signal.Stop(hup)
		close(end)
		all.Wait()
	}
}

// UntilHangUp lets a command end in order when its terminal is closed, so that it leaves no sheet behind.
func UntilHangUp(ctx context.Context) (context.Context, context.CancelFunc) {
	return signal.NotifyContext(ctx, syscall.SIGHUP)
}
