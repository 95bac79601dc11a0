package web

import (
	"strings"

	"serasi/node/web/ui"
)

// numberOrZero is numberOrInvalid for a field that may stay empty.
func numberOrZero(f *ui.Form, name string) int {
	if f.Trim(name) == "" {
		return 0
	}
	return numberOrInvalid(f, name)
}

// linkCodeIn is the code of a link, also if the whole link was pasted.
func linkCodeIn(f *ui.Form) string {
	typed := f.Trim("link")
	return typed[strings.LastIndex(typed, "#")+1:]
}

// cookieValue is "" for a cookie that the browser did not send.
func (v *visit) cookieValue(name string) string {
	if c, err := v.r.Cookie(name); err == nil {
		return c.Value
	}
	return ""
}
