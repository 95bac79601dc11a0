package cli_test

import (
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
)

const (
	typedPassword = "sebelas ikan di kolam"
	markedFile    = "\ufeff" + typedPassword + "\r\n"
)

func TestTheUndecodedPasswordIsTriedOnlyAfterTheDecodedOne(t *testing.T) {
	for _, tt := range []struct {
		file, stored string
		tries        []string
	}{
		{markedFile, typedPassword, []string{typedPassword}},
		{markedFile, "\ufeff" + typedPassword, []string{typedPassword, "\ufeff" + typedPassword}},
		{markedFile, "another password", []string{typedPassword, "\ufeff" + typedPassword}},
		{typedPassword + "\r\n", "another password", []string{typedPassword}},
	} {
		var tries []string
		signedIn, err := cli.WithPassword(t.Context(), cli.Silent(), []byte(tt.file), func(password string) (bool, error) {
			tries = append(tries, password)
			if password != tt.stored {
				return false, &client.Problem{Status: http.StatusUnauthorized}
			}
			return true, nil
		})
		if !slices.Equal(tries, tt.tries) {
			t.Errorf("%q: tried %q, want %q", tt.file, tries, tt.tries)
		}
		if want := slices.Contains(tt.tries, tt.stored); signedIn != want || (err == nil) != want {
			t.Errorf("%q for %q: signed in: %t, %v", tt.file, tt.stored, signedIn, err)
		}
	}
}

func TestWrongTriesDoNotShutOutAPasswordWithAByteOrderMark(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var nextTry time.Time
		_, err := cli.WithPassword(t.Context(), cli.Silent(), []byte(markedFile), func(password string) (bool, error) {
			if time.Now().Before(nextTry) {
				return false, &client.Problem{Status: http.StatusTooManyRequests}
			}
			if password == typedPassword {
				nextTry = time.Now().Add(15 * time.Minute)
				return false, &client.Problem{Status: http.StatusUnauthorized}
			}
			return true, nil
		})
		if err != nil {
			t.Error(err)
		}
	})
}
