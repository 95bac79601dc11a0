package web

import (
	"encoding/json"
	"net/url"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
)

// An open page asks one address for all that can change: its session, the count of the inbox, and its live parts.
// The script is assets/page/current.js.

const changesPath = "/perubahan"

func updateRoutes(r router) {
	r.add("GET "+changesPath, (*PageRequest).sendUpdate, onlyNews, routeKind{open: true, unattended: true}, NoRight)
}

// The query of that address.
const (
	queryUser     = "untuk"   // the user for whom the page was drawn
	queryPractice = "latihan" // present if the practice ground drew it
	queryStamps   = "cap"     // the stamps of its live parts, with dots between them
	queryInbox    = "kotak"   // the count that it shows; without one, the node answers at once
	queryTyped    = "ketik"   // present if the user has typed, which keeps the session alive
)

const (
	// changesWait is short, so that a page soon notices a lost connection.
	changesWait = 10 * time.Second
	// maxAsked is the size of the largest house.
	maxAsked = 500
)

// A sessionState says what has become of the session in which a page was drawn.
type sessionState string

const (
	sessionOpen   sessionState = "open"
	sessionLocked sessionState = "locked"
	sessionEnded  sessionState = "ended" // by time or by an admin; the page is hidden until its user signs in again
	sessionGone   sessionState = "gone"  // the user has signed out, or another has signed in; the page is removed
)

// A pageUpdate is the answer. Only an open session learns more than its state and the time that it has left.
type pageUpdate struct {
	Session  sessionState `json:"session"`
	Inbox    int          `json:"inbox"`
	Outdated []int        `json:"outdated,omitempty"` // places in the list of stamps
	Left     int          `json:"left"`               // see PageRequest.secondsLeft

	// The words for a count that has grown, and for the link beside them. They come here to keep every page smaller.
	News   string `json:"news"`
	Reload string `json:"reload"`
}

// updatesAddress is where the page that is being drawn will ask.
func (v *PageRequest) updatesAddress() string {
	query := url.Values{queryUser: {string(v.sessionUser())}}
	if v.Practice {
		query.Set(queryPractice, "1")
	}
	return changesPath + "?" + query.Encode()
}

func (v *PageRequest) sendUpdate() error {
	update, err := v.awaitUpdate()
	if err != nil {
		return err
	}
	update.Left = v.secondsLeft()
	update.News, update.Reload = v.T("ui.news"), v.T("ui.reload")
	encoded, err := json.Marshal(update)
	if err != nil {
		return err
	}
	return v.sendEvent(string(encoded))
}

// sendEvent answers as an event stream, because the metrics would count any other waiting request as a slow page.
func (v *PageRequest) sendEvent(data string) error {
	return v.SendBytes("text/event-stream", []byte("data: "+data+"\n\n"))
}

// awaitUpdate returns as soon as something differs from what the page shows, and after changesWait at the latest.
func (v *PageRequest) awaitUpdate() (pageUpdate, error) {
	state, err := v.pageSession(v.Query(queryTyped) == "")
	if err != nil || state != sessionOpen {
		return pageUpdate{Session: state}, err
	}
	update, stamps := pageUpdate{Session: state}, v.askedStamps()
	update.Inbox, err = strconv.Atoi(v.Query(queryInbox))
	if err != nil {
		news, err := v.site.cfg.News.Now(v.Ctx, v.By)
		v.WarnIf(err, "what waits could not be counted")
		update.Inbox = news.Inbox
		update.Outdated, _ = v.site.cfg.Changes.outdated(stamps, v.Now())
		return update, nil
	}
	return v.waitForChange(update, stamps)
}

// waitForChange returns shown with what has changed.
func (v *PageRequest) waitForChange(shown pageUpdate, stamps []string) (pageUpdate, error) {
	giveUp, tick, inbox := time.After(changesWait), time.Tick(time.Second), v.watchInbox(shown.Inbox)
	for {
		var written <-chan struct{}
		shown.Outdated, written = v.site.cfg.Changes.outdated(stamps, v.Now())
		if len(shown.Outdated) > 0 {
			return shown, nil
		}
		select {
		case <-written:
			continue
		case <-tick:
			state, err := v.pageSession(true)
			if err != nil || state != sessionOpen {
				return pageUpdate{Session: state}, err
			}
			continue
		case shown.Inbox = <-inbox:
		case <-giveUp:
		case <-v.Stopping():
		case <-v.Ctx.Done():
		}
		return shown, nil
	}
}

// watchInbox delivers the count of the inbox once it differs from shown. It stops when the request ends.
func (v *PageRequest) watchInbox(shown int) <-chan int {
	changed, ctx, by, news := make(chan int, 1), v.Ctx, v.By, v.site.cfg.News
	go func() {
		if update, err := news.Watch(ctx, by, uint64(max(shown, 0))+1); err == nil { // after an error, the next request counts again
			changed <- update.Inbox
		}
	}()
	return changed
}

// pageSession reads the session again, and compares it with the one in which the asking page was drawn.
func (v *PageRequest) pageSession(isUnattended bool) (sessionState, error) {
	if v.SignedIn() || v.session.Locked {
		if v.sessionUser() != domain.UserID(v.Query(queryUser)) {
			return sessionGone, nil
		}
	}
	by, session, err := v.findSession(isUnattended)
	v.session.Expires = session.Expires // another tab may have used the session while this request waited
	switch {
	case err != nil:
		return "", err
	case session.Locked:
		return sessionLocked, nil
	case by.User != "":
		return sessionOpen, nil
	case v.CookieValue(v.site.cookieName()) == "", v.site.asksToSignOut(v.Request): // signing out deletes the cookie
		return sessionGone, nil
	}
	return sessionEnded, nil
}

func (v *PageRequest) askedStamps() []string {
	if v.Query(queryStamps) == "" {
		return nil
	}
	return strings.SplitN(v.Query(queryStamps), ".", maxAsked)
}

// Stopping is closed when the server stops. A handler that waits for long must then return.
func (v *PageRequest) Stopping() <-chan struct{} { return v.site.ended }
