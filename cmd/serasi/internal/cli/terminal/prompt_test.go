package terminal_test

import (
	"io"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/terminal"
)

func TestAnEmptyAnswerIsAskedForAgainAtAKeyboard(t *testing.T) {
	keyboard := terminal.New(nil, strings.NewReader("\n \nagus\n"), io.Discard, io.Discard)
	keyboard.Attended = true
	var login string
	if err := keyboard.Need(&login, "login", "Login"); err != nil {
		t.Fatal(err)
	}
	if login != "agus" {
		t.Errorf("the login is %q", login)
	}
}

func TestAnEmptyAnswerOfAScriptIsRefused(t *testing.T) {
	script := terminal.New(nil, strings.NewReader("\nthe password\n"), io.Discard, io.Discard)
	var login string
	if err := script.Need(&login, "login", "Login"); err == nil {
		t.Errorf("the login is %q", login)
	}
}
