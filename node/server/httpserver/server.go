package httpserver

import (
	"log"
	"net"
	"net/http"
	"time"
)

// serverLimits are all that differs between the HTTP servers of the two ports.
type serverLimits struct {
	headerTimeout time.Duration
	idleTimeout   time.Duration
	headerBytes   int
	connections   int
}

var (
	staffLimits  = serverLimits{headerTimeout: 10 * time.Second, idleTimeout: 2 * time.Minute, headerBytes: 32 << 10, connections: 4096}
	publicLimits = serverLimits{
		headerTimeout: 15 * time.Second, idleTimeout: 30 * time.Second, headerBytes: 8 << 10, connections: maxPublicConns,
	}
)

// newServer returns the server of either port. It has no timeout for a whole request, because that would
// cut every large upload on a slow connection. The minimum rate and the cap on connections bound it instead.
func newServer(limits serverLimits, handler http.Handler, unused *unusedConns, errorLog *log.Logger) *http.Server {
	open := newCrowd(limits.connections)
	return &http.Server{
		Handler:           withDeadlines(standstill, handler),
		ReadHeaderTimeout: limits.headerTimeout,
		IdleTimeout:       limits.idleTimeout,
		MaxHeaderBytes:    limits.headerBytes,
		ErrorLog:          errorLog,
		ConnState: func(c net.Conn, state http.ConnState) {
			unused.follow(c, state)
			open.follow(c, state)
		},
	}
}
