package demo

import (
	"context"
	"errors"
	"net/http"
	"os"
)

// switchPower takes "off" or "on" with the code of a balai. A press that changes nothing is no error.
func (l *lobby) switchPower(w http.ResponseWriter, r *http.Request) {
	off, on := r.PostFormValue("off"), r.PostFormValue("on")
	n := l.Node(off + on)
	if n == nil {
		http.Error(w, "no such balai", http.StatusBadRequest)
		return
	}
	if l.progress.Load().Reached < checked { // the setup needs all nodes
		http.Error(w, l.T("Demo masih disiapkan.", "The demo is still being set up."), http.StatusConflict)
		return
	}
	l.powerMu.Lock()
	defer l.powerMu.Unlock()
	var err error
	if off != "" {
		err = l.cutPower(n)
	} else {
		err = l.switchOn(l.lifetime, n) // a visitor who closes the tab must not leave it half done
	}
	if err == nil {
		err = l.notePress(r)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	http.Redirect(w, r, "/?lang="+string(l.language(r)), http.StatusSeeOther)
}

// cutPower kills the process, which gets no chance to save anything or to say goodbye.
func (l *lobby) cutPower(n *Node) error {
	if !l.isRunning(n.Code) {
		return nil
	}
	p := l.process(n.Code)
	p.exitTold.Store(true)
	if err := p.Cmd.Process.Kill(); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	<-p.Done
	l.observer.events.addNow("Anda memutus listrik di %s.", "You cut the power at %s.", n.Town())
	return nil
}

func (l *lobby) switchOn(ctx context.Context, n *Node) error {
	if ctx.Err() != nil || l.isRunning(n.Code) {
		return ctx.Err()
	}
	old := l.process(n.Code)
	l.observer.events.addNow("Anda menyalakan %s.", "You switched %s on.", n.Town())
	err := l.Start(ctx, n)
	if l.process(n.Code) != old {
		_ = old.Log.Close() // only the child wrote to it
	}
	if err != nil {
		return err
	}
	// The public port may have another number now. If the node does not tell, the old one is the best guess.
	if port, err := l.As(n.Code, Head).GetPublicPort(ctx); err == nil && port.Address != "" {
		n.Public = port.Address
	}
	l.reach(checked, l.progress.Load().Relayed...)
	return l.publish()
}
