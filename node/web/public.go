package web

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"net/http"
	"runtime"
	"strings"
	"sync"
	"time"

	"serasi/node/web/parts/paths"
)

// Limits of the public port.
const (
	maxPublicForm  = 64 << 10 // bytes
	maxLargeBodies = 16       // letters to verify that may be arriving at one time
	pagesAtOnce    = 4        // in each lane
)

// statusTime is the least time of an answer to a code. A request with a case behind it takes some
// microseconds longer than one without, which a patient stranger could otherwise measure.
const statusTime = 25 * time.Millisecond

// partnerPrefix begins the address of every page of partners.
const partnerPrefix = "/meja"

// inTurns lets only a few public requests use the processor at a time, so that staff can work
// during a rush. A request holds its turn neither while it arrives nor while its answer leaves.
// Forms wait for the disk and sign-ins for password hashes, so each kind has its own lane.
func inTurns(next http.Handler) http.Handler {
	newLane := func() chan struct{} { return make(chan struct{}, pagesAtOnce) }
	forms, partners, signIns, large := newLane(), newLane(), newLane(), make(chan struct{}, maxLargeBodies)
	pages := make(chan struct{}, max(runtime.GOMAXPROCS(0)/2, 1)) // they wait for nothing, and leave half the cores
	var uploading sync.Map                                        // the networks from which a large body is arriving
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		limit, lane := int64(maxPublicForm), pages
		if r.URL.Path == "/v" && r.ContentLength > limit {
			if _, busy := uploading.LoadOrStore(r.RemoteAddr, true); busy {
				w.Header().Set("Retry-After", "60")
				http.Error(w, http.StatusText(http.StatusTooManyRequests), http.StatusTooManyRequests)
				return
			}
			defer uploading.Delete(r.RemoteAddr)
			if !takeTurn(r, large) {
				return
			}
			defer func() { <-large }()
			limit += MaxProof
		}
		if r.ContentLength != 0 {
			// The limited reader repeats its error after the bytes, and the page reports it.
			limited := http.MaxBytesReader(w, r.Body, limit)
			body, _ := io.ReadAll(limited)
			r.Body, lane = io.NopCloser(io.MultiReader(bytes.NewReader(body), limited)), forms
		}
		if page, ofPartners := strings.CutPrefix(r.URL.Path, partnerPrefix); ofPartners {
			lane = partners
			if strings.HasPrefix(page, "/masuk") || strings.HasPrefix(page, "/awal") {
				lane = signIns
			}
		}
		if !takeTurn(r, lane) {
			return
		}
		earliest := time.After(statusTime)
		answer := &bufferedResponse{header: w.Header()}
		// A visitor who hangs up must not cause an error line in the log. Site.guard recovers from panics.
		next.ServeHTTP(answer, r.WithContext(context.WithoutCancel(r.Context())))
		<-lane
		if r.URL.Path == paths.Status || r.URL.Path == paths.Ask && r.Method == http.MethodPost {
			<-earliest
		}
		w.WriteHeader(cmp.Or(answer.status, http.StatusOK))
		_, _ = answer.WriteTo(w) // fails only if the reader has gone
	})
}

// takeTurn reports false if the visitor left while waiting.
func takeTurn(r *http.Request, lane chan<- struct{}) bool {
	select {
	case lane <- struct{}{}:
		return true
	case <-r.Context().Done():
		return false
	}
}

type bufferedResponse struct {
	bytes.Buffer
	header http.Header
	status int
}

func (b *bufferedResponse) Header() http.Header    { return b.header }
func (b *bufferedResponse) WriteHeader(status int) { b.status = cmp.Or(b.status, status) }

// MaxProof bounds the file of a letter that somebody wants checked, in bytes.
const MaxProof = 500_000
