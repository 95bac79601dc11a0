package staffing

import (
	"regexp"
	"strings"

	"serasi/node/domain"
)

var loginForm = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]{1,30}[a-z0-9]$`)

// FoldLogin makes a login as it is stored: case and blanks around it do not
// count.
func FoldLogin(login string) string { return strings.ToLower(strings.TrimSpace(login)) }

// LoginFieldErrors says what is wrong with a new login as it was typed.
func LoginFieldErrors(typed string) []domain.FieldError {
	if loginForm.MatchString(FoldLogin(typed)) {
		return nil
	}
	return []domain.FieldError{{Field: "login", Words: "is 3 to 32 of a-z, 0-9, dot, dash and underscore"}}
}
