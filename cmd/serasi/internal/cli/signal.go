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
	hup := make(chan os.Signal, 1)
	signal.Notify(hup, syscall.SIGHUP)
	end := OnSignal(hup, do)
	return func() {
		signal.Stop(hup)
		end()
	}
}

// CatchServerSignals keeps SIGHUP and a closed log pipe from ending this process. One SIGHUP waits in the channel.
func CatchServerSignals() <-chan os.Signal {
	hup := make(chan os.Signal, 1)
	signal.Notify(hup, syscall.SIGHUP)
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // child processes would inherit signal.Ignore
	return hup
}

// OnSignal is OnSIGHUP for a channel, which may be nil.
func OnSignal(hup <-chan os.Signal, do func()) (stop func()) {
	end := make(chan struct{})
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
		close(end)
		all.Wait()
	}
}

// UntilHangUp lets a command end in order when its terminal is closed, so that it leaves no sheet behind.
func UntilHangUp(ctx context.Context) (context.Context, context.CancelFunc) {
	return signal.NotifyContext(ctx, syscall.SIGHUP)
}
