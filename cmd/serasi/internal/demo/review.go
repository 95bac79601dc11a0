package demo

import (
	"context"
	"net/http"
	"path/filepath"

	"serasi/cmd/serasi/internal/command/accountcmd"
	"serasi/node/client"
)

// passReview lets the demo's people back into a node whose folder was copied.
func (d *Cluster) passReview(ctx context.Context, n *Node) error {
	if _, err := d.As(n.Code, Admin).Me(ctx); !client.IsStatus(err, http.StatusUnauthorized) {
		return nil // the next call tells of any other fault
	}
	given, err := accountcmd.AskReviewLinks(ctx, d.As(n.Code, ""), filepath.Join(d.Folder(n.Code), "status.token"), false)
	if err != nil {
		return err
	}
	for i, login := range []string{"kepala", "admin"} {
		c := d.As(n.Code, "")
		issued, err := c.SignIn(ctx, client.SignInInput{Login: login, Password: d.State.Password, StepUp: true})
		if err != nil {
			return err
		}
		c.Token = issued.Token
		if _, err := c.ConfirmReview(ctx, client.ReviewAnswer{Code: accountcmd.CodeOfLink(given.Links[i])}); err != nil {
			return err
		}
	}
	return nil
}
