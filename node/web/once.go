package web

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/auditbatch"
	"serasi/node/platform/idempotency"
	"serasi/node/web/ui"
)

// Each form that a page shows has a number of its own, put there by the frame, so
// that no page can forget it. What is sent under a number is done once: whoever
// presses twice, goes back, or loads again is led to where the first one led.

// FieldNumber is the hidden field with the number of a form.
const FieldNumber = "_nomor"

// repeatable are the routes that may be sent as often as one likes: they change nothing
// of the work, or set what is there already.
var repeatable = map[string]bool{
	"POST /draf":           true,
	"POST /kasus":          true,
	"POST /v":              true,
	"POST /minta":          true,
	"POST /adu":            true,
	"POST /status":         true,
	"POST /masuk":          true,
	"POST /keluar":         true,
	"POST /awal/buka":      true,
	"POST /pemulihan/buka": true,
	"POST /tampilan":       true,
	"POST /edaran/baru":    true,

	"POST /kasus/{id}/cari": true,

	"POST /meja/masuk":  true,
	"POST /meja/keluar": true,
}

var postForm = []byte(`<form method="post"`)

// numberForms gives each form of a page that writes its number, and the task that led to it.
func (v *PageRequest) numberForms(page []byte) []byte {
	var out bytes.Buffer
	number, owner := v.site.formMark()+rand.Text(), v.ownerSuffix()
	for n := 0; ; n++ {
		at := bytes.Index(page, postForm)
		if at < 0 {
			break
		}
		at += bytes.IndexByte(page[at:], '>') + 1 // in a value it is written as &gt;
		out.Write(page[:at])
		out.WriteString(`<input type="hidden" name="` + FieldNumber + `" value="` + number + strconv.Itoa(n) + owner + `">`)
		out.WriteString(v.task.hiddenField())
		page = page[at:]
	}
	out.Write(page)
	return out.Bytes()
}

// A sending is a form that is being done, or was a short while ago.
type sending struct {
	done    chan struct{} // closed when it is
	digest  string        // of what was typed
	at      time.Time
	led     string // where it led to
	page    []byte // one that shows what was made
	cookies []string
}

// answerAge is how long an answer is kept, in memory only: it may show what is shown
// once. Where it led is in the book for a day.
const answerAge = 2 * time.Minute

// These bound what strangers can make the node keep in memory.
const (
	maxFormNumber = 100 // bytes
	maxSendings   = 1000
)

// once runs a page that writes, or tells what came of it before.
func (v *PageRequest) once(p func(*PageRequest) error) error {
	if strings.HasPrefix(v.route, "POST "+partnerPrefix) { // agentRoute calls OnceFor when it knows the agent
		return p(v)
	}
	return v.OnceFor(v.By.User, p)
}

// OnceFor is once for an account of the staff or of a partner or, if user is empty, for a stranger.
func (v *PageRequest) OnceFor(user domain.UserID, p func(*PageRequest) error) error {
	if isPartner := user != "" && !v.SignedIn(); isPartner {
		v.partner = user
		if err := CheckFormIsOf(user, v.Request.PostForm); err != nil {
			return err
		}
	}
	number := v.Request.PostForm.Get(FieldNumber)
	if v.Request.Method != http.MethodPost || number == "" || len(number) > maxFormNumber || repeatable[v.route] {
		return p(v)
	}
	key, mine := string(user)+" "+number, &sending{done: make(chan struct{}), digest: v.digest(v.Request.PostForm)}
	for {
		was, busy := v.site.sendings.LoadOrStore(key, mine)
		if !busy {
			break
		}
		first := was.(*sending)
		select {
		case <-first.done:
		case <-v.Ctx.Done():
			return domain.Unavailable.Because("the first sending of this form still runs; look in a moment")
		}
		if first.digest == mine.digest && v.Upload == nil && (first.led != "" || first.page != nil) {
			return v.repeat(first)
		}
		v.site.sendings.CompareAndDelete(key, first)
	}
	defer func() {
		mine.at = v.Now()
		close(mine.done)
		kept := 0
		v.site.sendings.Range(func(key, old any) bool {
			kept++
			if s := old.(*sending); s == mine && s.led == "" && s.page == nil || s.over(v.Now()) {
				v.site.sendings.CompareAndDelete(key, s)
			}
			return true
		})
		if kept > maxSendings && user == "" {
			v.site.sendings.CompareAndDelete(key, mine)
		}
	}()
	// A closed connection must not cancel a write halfway and leave its outcome unknown. A
	// browser closes the connection when its user presses the button again.
	ctx, cancel := context.WithCancel(context.WithoutCancel(v.Ctx))
	defer cancel()
	if until, bounded := v.Ctx.Deadline(); bounded {
		ctx, cancel = context.WithDeadline(ctx, until)
		defer cancel()
	}
	defer func(ctx context.Context, r *http.Request) { v.Ctx, v.Request = ctx, r }(v.Ctx, v.Request) // an error page comes after
	v.Ctx, v.Request = ctx, v.Request.WithContext(ctx)
	if user == "" { // the book records signed-in users only
		_, err := v.runAndObserve(mine, p)
		return err
	}
	return v.runAndRecord(user, number, mine, p)
}

// over reports whether a sending is no longer of use.
func (s *sending) over(now time.Time) bool {
	select {
	case <-s.done:
		return domain.Elapsed(now, s.at) > answerAge
	default:
		return false
	}
}

// runAndObserve runs a page and returns what came of it.
func (v *PageRequest) runAndObserve(s *sending, p func(*PageRequest) error) (o idempotency.Outcome, err error) {
	err = p(v)
	kind, _ := domain.Explain(err)
	switch {
	case waitsForSecond(err):
		s.led = "/penegasan"
	case err != nil && kind == domain.Internal && !v.site.cfg.NeedsStepUp(err):
		return idempotency.Outcome{State: idempotency.Unknown}, err
	case err != nil:
		return o, err // refused: nothing has changed
	default:
		s.led = v.led
	}
	switch {
	case s.led != "":
		o.State, o.Status, o.Header = idempotency.Done, http.StatusSeeOther, http.Header{"Location": {s.led}}
		if v.FormStored {
			o.Status = http.StatusCreated
		}
	case v.made != nil:
		o.State, o.Shown = idempotency.Done, true
		s.page = v.made
	}
	s.cookies = v.Response.Header().Values("Set-Cookie")
	return o, err
}

// runAndRecord runs a page under the number of its form, which the node remembers for a day.
func (v *PageRequest) runAndRecord(user domain.UserID, number string, s *sending, p func(*PageRequest) error) error {
	number = "form " + number // no program can name such a key
	old, found, err := v.reserveForm(user, number)
	if found && old.State == idempotency.Done && old.Status != http.StatusCreated && !strings.HasPrefix(old.Digest, s.digest) {
		number += " " + s.digest // it led on, and another way was chosen after going back
		old, found, err = v.reserveForm(user, number)
	}
	if err != nil {
		return fmt.Errorf("note that a form is being done: %w", err)
	}
	content := sha256.New()
	if v.Upload != nil {
		v.Upload.Reader = io.TeeReader(v.Upload.Reader, content)
	}
	whole := func() string { return s.digest + hex.EncodeToString(content.Sum(nil)) }
	if found {
		v.drainUpload()
		return v.answerResent(old, whole())
	}
	o, route := idempotency.Outcome{State: idempotency.Unknown}, v.route
	lastCommit, _ := auditbatch.Begin[domain.Tx](v.Ctx)
	v.lastCommit = lastCommit // a form that waited for the password runs inside p, and replaces the field
	defer func() {            // also if p panics
		o.Route, o.Digest = route, whole()
		if err := v.site.cfg.Once.Settle(lastCommit, user, number, o); err != nil {
			v.Log.Error("what came of a form was not stored", "request", v.RequestID, "err", err)
		}
	}()
	o, err = v.runAndObserve(s, p)
	return err
}

// caseworkPages begin the addresses of the forms whose first effect is a transaction of the store, under PageRequest.Ctx.
var caseworkPages = []string{"kasus", "dampingan", "wisma"}

// reserveForm takes the number of a form. For casework, the use case's transaction stores it.
func (v *PageRequest) reserveForm(user domain.UserID, number string) (old idempotency.Outcome, found bool, err error) {
	first, _, _ := strings.Cut(strings.TrimPrefix(v.route, "POST /"), "/")
	if v.Upload != nil || !slices.Contains(caseworkPages, first) {
		return v.site.cfg.Once.Reserve(v.Ctx, user, number, v.route)
	}
	v.Ctx, old, found, err = v.site.cfg.Once.ReserveWithin(v.Ctx, user, number, v.route, nil)
	v.Request = v.Request.WithContext(v.Ctx)
	return old, found, err
}

// answerResent answers a form that was sent before.
func (v *PageRequest) answerResent(old idempotency.Outcome, digest string) error {
	switch {
	case old.State != idempotency.Done:
		return v.showSent("sent.unknown", "")
	case old.Shown:
		return v.showSent("sent.shown", "")
	case old.Digest != digest:
		return v.showSent("sent.other", old.Header.Get("Location"))
	}
	return v.repeat(&sending{led: old.Header.Get("Location")})
}

// repeat gives the answer of the first sending.
func (v *PageRequest) repeat(s *sending) error {
	for _, c := range s.cookies {
		v.Response.Header().Add("Set-Cookie", c)
	}
	if s.page != nil {
		v.Response.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, err := v.Response.Write(s.page)
		return err
	}
	told, _ := v.site.cfg.Sessions.Pop(v.Ctx, v.cookie, flashKey) // nobody saw it yet, if the browser hung up
	v.Flash(cmp.Or(told, v.T("sent.already")))
	return v.Redirect(s.led)
}

// digest tells apart what was typed, without giving it away: the number of the form
// is in it, which is kept nowhere.
func (v *PageRequest) digest(fields url.Values) string {
	sum := sha256.New()
	_, _ = io.WriteString(sum, fields.Encode())
	if v.Upload != nil {
		_, _ = io.WriteString(sum, "\n"+v.Upload.Name)
	}
	return hex.EncodeToString(sum.Sum(nil))
}

// EarlierRedirect returns where a form led that was sent before the session ended, or "".
func (v *PageRequest) EarlierRedirect(user domain.UserID, fields url.Values) string {
	old, found, err := v.site.cfg.Once.Known(user, "form "+fields.Get(FieldNumber))
	if err != nil || !found || old.State != idempotency.Done || !strings.HasPrefix(old.Digest, v.digest(fields)) {
		return ""
	}
	return old.Header.Get("Location")
}

// showSent says that a form was sent before, and lets the reader decide.
func (v *PageRequest) showSent(why, led string) error {
	return v.ShowStatus(http.StatusConflict, ui.PageProps{Title: v.T("sent.title")}, sentBody(v, why, led, v.typed()))
}
