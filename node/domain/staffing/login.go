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

// LoginFaults says what is wrong with a new login as it was typed.
func LoginFaults(typed string) []domain.Fault {
	if loginForm.MatchString(FoldLogin(typed)) {
		return nil
	}
	return []domain.Fault{{Field: "login", Words: "is 3 to 32 of a-z, 0-9, dot, dash and underscore"}}
}
