package nodetest

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"serasi/node/client"
	"serasi/node/platform/access"
)

// PassReview has the head and the admin go through a running balai whose access is suspended. The
// head ends the entrances with these ids, such as "account:budi"; all else works again.
func (b *Balai) PassReview(end ...string) {
	b.c.T.Helper()
	codes := b.ReviewCodes()
	for i, login := range []string{"head", "admin"} {
		_, err := b.SignIn(login).ConfirmReview(background, client.ReviewAnswer{Code: codes[i], End: end})
		b.require(login+" reviews", err)
		end = nil
	}
}

// ReviewCodes replaces the links of the review from the machine, and returns their codes.
func (b *Balai) ReviewCodes() [2]string {
	b.c.T.Helper()
	return b.reviewCodes(false)
}

// ReportRevert does what serasi review links --put-back does, and passes the review.
func (b *Balai) ReportRevert() {
	b.c.T.Helper()
	b.reviewCodes(true)
	b.PassReview()
}

func (b *Balai) reviewCodes(putBack bool) (codes [2]string) {
	b.c.T.Helper()
	var links []string
	err := b.life.Load().repeatAfterReopening(background, func() error { // each opening has its own token
		token, err := os.ReadFile(filepath.Join(b.Dir, "status.token"))
		if err != nil {
			return err
		}
		given, err := b.As("").ReviewLinks(background, client.ReviewLinksInput{Token: strings.TrimSpace(string(token)), PutBack: putBack})
		links = given.Links
		return err
	})
	b.require("get the links of the review", err)
	for i, link := range links {
		_, codes[i], _ = strings.Cut(link, "#")
	}
	return codes
}

// SignIn returns the client of an account that has just typed its password.
func (b *Balai) SignIn(login string) *client.Client {
	b.c.T.Helper()
	c := b.As("")
	issued, err := c.SignIn(background, client.SignInInput{Login: login, Password: password, StepUp: true})
	b.require("sign in as "+login, err)
	c.Token = issued.Token
	return c
}

// reviewRevert passes the review if the node has suspended access by itself.
func (b *Balai) reviewRevert() error {
	b.reviewing.Lock()
	defer b.reviewing.Unlock()
	for _, login := range []string{"head", "dpo"} {
		c := b.As("")
		c.HTTP = &http.Client{Transport: whileAlive{balai: b, isReviewer: true}}
		issued, err := c.SignIn(background, client.SignInInput{Login: login, Password: password, StepUp: true})
		if err != nil {
			return err
		}
		c.Token = issued.Token
		state, err := c.GetRestoreReview(background)
		if err != nil {
			return err
		}
		if state.Cause != access.AfterRevert {
			return nil
		}
		if login == "head" && state.First != "" { // the node stopped in the middle of an earlier try
			continue
		}
		if _, err := c.ConfirmReview(background, client.ReviewAnswer{}); err != nil {
			return err
		}
	}
	return nil
}

// RenewToken gives As and Do a token for a day, which works while access is suspended.
func (b *Balai) RenewToken(login string) {
	b.c.T.Helper()
	b.tokens.Store(login, b.SignIn(login).Token)
}
