package web

import (
	"errors"
	"net/http"

	"serasi/node/domain"
)

// Lock screen and Sign out must work while the node is off. The script therefore only covers or closes its tabs and sets a
// cookie, and the node locks or ends the session at the first request that has it. The script is assets/page/lock.js.
//
// The cookie stays until a session is open again, so that a tab which wakes up can tell that it must cover or close itself.

// The values of that cookie. The script sets a request. The node marks it as applied, so that it does not hit the next sign-in.
const (
	lockRequested    = "new"
	lockApplied      = "done"
	signOutRequested = "out"
	signOutApplied   = "out-done"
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

// applyLockCookie must run before the session is read. It lets a draft pass, which shows nothing: the tab saves
// its last words just after the button was pressed.
func (v *PageRequest) applyLockCookie() error {
	if v.route == saveDraftRoute {
		return nil
	}
	session := v.CookieValue(v.site.cookieName())
	switch v.CookieValue(v.lockCookie()) {
	case lockRequested:
		if err := v.lockSession(session); err != nil {
			return err
		}
		v.markLockCookie(lockApplied)
	case signOutRequested:
		if err := v.endSession(session); err != nil {
			return err
		}
		v.markLockCookie(signOutApplied)
	}
	return nil
}

func (v *PageRequest) lockSession(cookie string) error {
	if cookie == "" {
		return nil
	}
	err := v.site.cfg.Sessions.Lock(v.Ctx, cookie)
	if errors.Is(err, domain.Unknown) { // the session has ended meanwhile
		return nil
	}
	return err
}

// markLockCookie does not make the cookie HttpOnly, because the script reads it. It holds no secret.
func (v *PageRequest) markLockCookie(applied string) {
	http.SetCookie(v.Response, &http.Cookie{
		Name: v.lockCookie(), Value: applied, Path: "/", Secure: v.Secure, SameSite: http.SameSiteLaxMode,
	})
}

// forgetAppliedLock is for a request whose session is open.
func (v *PageRequest) forgetAppliedLock() {
	if value := v.CookieValue(v.lockCookie()); value == lockApplied || value == signOutApplied {
		v.SendCookie(v.lockCookie(), "")
	}
}

// asksToSignOut reports whether Sign out was pressed in the browser of r, and the node has not heard of it before.
func (s *Site) asksToSignOut(r *http.Request) bool {
	cookie, err := r.Cookie(s.lockCookie())
	return err == nil && cookie.Value == signOutRequested
}

// secondsLeft is how long the session lasts without further use. It is rounded up, so that a page which has
// waited this long finds the session ended.
func (v *PageRequest) secondsLeft() int {
	return int(max(0, domain.Left(v.Now(), v.session.Expires)).Seconds()) + 1
}
