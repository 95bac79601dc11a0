package node

import "net/http"

// behindStaffProxy lets wrong passwords count against the computer that sent them. Behind a proxy all
// staff would else share one address, and one person who guesses would slow everybody down.
func behindStaffProxy(cfg Config, doors http.Handler) http.Handler {
	proxies, _ := cfg.PeopleProxies() // checked with the settings
	forwarded := withClientAddress(proxies, doors)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if len(proxies) > 0 && r.Header.Get("X-Forwarded-For") != "" {
			forwarded.ServeHTTP(w, r)
		} else {
			doors.ServeHTTP(w, r)
		}
	})
}
