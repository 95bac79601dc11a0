package web

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"
)

const streamPath = "/aliran"

func newsRoutes(r router) {
	r.add("GET "+streamPath, (*Visit).stream, onlyNews, routeKind{span: streamTime}, NoRight)
	r.add("GET "+changesPath, (*Visit).sendUpdate, onlyNews, routeKind{open: true, unattended: true}, NoRight)
}

// A stream sends heartbeats to detect dead connections, and ends after a while so that
// the node checks the session again. The browser reconnects by itself.
const (
	beat         = 20 * time.Second
	streamTime   = 30 * time.Minute
	refreshEvery = 5 * time.Second // of a page that follows the federation
)

// stream tells an open page how many handoffs wait, and tells a console page the state of
// the network. Only pages that release 0.9 drew ask for it; today's ask sendUpdate.
func (v *Visit) stream() error {
	after, err := strconv.ParseUint(v.Request.Header.Get("Last-Event-ID"), 10, 64)
	if err != nil {
		after = 0
	}
	h := v.Response.Header()
	h.Set("Content-Type", "text/event-stream")
	h.Set("X-Accel-Buffering", "no")
	v.Response.WriteHeader(http.StatusOK)
	out := http.NewResponseController(v.Response)
	ctx, stop := context.WithCancel(v.Ctx)
	defer stop()
	go func() { // ends with this call, by stop
		select {
		case <-v.site.ended:
			stop()
		case <-ctx.Done():
		}
	}()
	pace := beat
	told := ""
	if v.Query("keadaan") != "" && v.site.tellLive != nil {
		pace = refreshEvery
	}
	for last := time.Now(); ctx.Err() == nil; {
		if pace < beat {
			if told, err = v.site.tellLive(v, told); err != nil {
				return nil
			}
		}
		if err := out.Flush(); err != nil {
			return nil // fails only if the reader has gone
		}
		wait, cancel := context.WithTimeout(ctx, pace)
		news, err := v.site.cfg.News.Watch(wait, v.By, after)
		cancel()
		switch {
		case errors.Is(err, context.DeadlineExceeded) && time.Since(last) < beat:
			err = nil
		case errors.Is(err, context.DeadlineExceeded):
			last = time.Now()
			_, err = fmt.Fprint(v.Response, ": \n\n")
		case err == nil:
			after = news.Mark
			_, err = fmt.Fprintf(v.Response, "id: %d\nevent: inbox\ndata: %d\n\n", news.Mark, news.Inbox)
		}
		if err != nil {
			return nil // the answer has begun; the browser asks again
		}
	}
	return nil
}

// Stopping is closed when the server stops. A handler that waits for long must then return.
func (v *Visit) Stopping() <-chan struct{} { return v.site.ended }
