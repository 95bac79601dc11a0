package web

import (
	"errors"
	"net/http"

	"serasi/node/domain"
)

// Lock screen must work while the node is off. The script therefore only covers its tabs and sets a cookie, and the node
// locks the session at the first request that has it. The script is assets/page/lock.js.
//
// The cookie stays until a session is open again, so that a tab which wakes up can tell that it must cover itself.

// The values of that cookie.
const (
	lockRequested = "new"  // set by the script
	lockApplied   = "done" // set by the node, so that the same request does not lock the next sign-in
)

// lockCookieKey gives the practice ground the name of the real site's cookie, because both use one session.
type lockCookieKey struct{}

func (s *Site) lockCookie() string { return s.cookieName() + "-kunci" }

func (v *PageRequest) lockCookie() string {
	if name, isPractice := v.Request.Context().Value(lockCookieKey{}).(string); isPractice {
		return name
	}
	return v.site.lockCookie()
}

// applyRequestedLock must run before the session is read. It lets a draft pass, which shows nothing: the tab saves
// its last words just after the lock was pressed.
func (v *PageRequest) applyRequestedLock() error {
	if v.CookieValue(v.lockCookie()) != lockRequested || v.route == saveDraftRoute {
		return nil
	}
	if session := v.CookieValue(v.site.cookieName()); session != "" {
		err := v.site.cfg.Sessions.Lock(v.Ctx, session)
		if err != nil && !errors.Is(err, domain.Unknown) { // Unknown: the session has ended meanwhile
			return err
		}
	}
	// The script reads this cookie, so it is not HttpOnly. It holds no secret.
	http.SetCookie(v.Response, &http.Cookie{
		Name: v.lockCookie(), Value: lockApplied, Path: "/", Secure: v.Secure, SameSite: http.SameSiteLaxMode,
	})
	return nil
}

// forgetAppliedLock is for a request whose session is open.
func (v *PageRequest) forgetAppliedLock() {
	if v.CookieValue(v.lockCookie()) == lockApplied {
		v.SendCookie(v.lockCookie(), "")
	}
}

// secondsLeft is how long the session lasts without further use. It is rounded up, so that a page which has
// waited this long finds the session ended.
func (v *PageRequest) secondsLeft() int {
	return int(max(0, domain.Left(v.Now(), v.session.Expires)).Seconds()) + 1
}
