package cli

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"serasi/node/client"
	"serasi/node/domain/input/textfile"
)

// WithPassword makes a call that needs the password of an account, which was typed or is the first line of a file.
// If the node refuses the decoded password, it repeats the call with the bytes that release 1.0 would have stored.
func WithPassword[T any](ctx context.Context, a *App, given []byte, call func(password string) (T, error)) (T, error) {
	forms := textfile.SecretForms(given)
	answer, refusal := call(string(forms[0]))
	if !isWrongPassword(refusal) {
		return answer, refusal
	}
	if _, err := textfile.Secret(given); err != nil {
		a.Tell("%s", a.Reason(err))
	}
	if len(forms) == 1 {
		return answer, refusal
	}
	answer, err := afterBackOff(ctx, a, func() (T, error) { return call(string(forms[1])) })
	if isWrongPassword(err) {
		return answer, refusal
	}
	isBeingChanged := a.Cmd != nil && a.Cmd.Name() == "set-password"
	if err == nil && !isBeingChanged {
		a.Tell("%s", a.T("Sandi ini dulu disimpan bersama byte order mark berkasnya, jadi tidak dapat diketik. Ganti dengan: ",
			"This password was stored with the byte order mark of its file, so it cannot be typed. Change it with: ")+
			a.CommandLine("user", "set-password"))
	}
	return answer, err
}

func isWrongPassword(err error) bool {
	problem, refused := errors.AsType[*client.Problem](err)
	if !refused {
		return false
	}
	isOldPassword := func(field client.FieldError) bool { return field.Location == "body.old" }
	return problem.Status == http.StatusUnauthorized || slices.ContainsFunc(problem.Errors, isOldPassword)
}

// afterBackOff makes the second try of WithPassword as soon as the node takes one. After several wrong passwords the node
// takes one try in each pause. The decoded password would use that up every time, and the owner would never get in.
func afterBackOff[T any](ctx context.Context, a *App, call func() (T, error)) (T, error) {
	const (
		askEvery     = 5 * time.Second
		longestPause = 15 * time.Minute
	)
	answer, err := call()
	for waited := time.Duration(0); waited <= longestPause && client.IsStatus(err, http.StatusTooManyRequests); waited += askEvery {
		if waited == 0 {
			a.Tell("%s", a.T("Terlalu banyak percobaan yang salah. Menunggu untuk mencoba sandi seperti yang dibaca rilis 1.0.",
				"There were too many wrong tries. Waiting to try the password as release 1.0 read it."))
		}
		select {
		case <-ctx.Done():
			return answer, ctx.Err()
		case <-time.After(askEvery):
		}
		answer, err = call()
	}
	return answer, err
}
