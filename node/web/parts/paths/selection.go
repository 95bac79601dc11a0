package paths

import "net/url"

// SelectFor is the list of open cases, offering one action on those that get ticked.
// target is the course, programme or balai that the action starts with, or "".
func SelectFor(action, target string) string {
	query := url.Values{"status": {"open"}, "aksi": {action}}
	if target != "" {
		query.Set("untuk", target)
	}
	return WithQuery("/kasus", query)
}
