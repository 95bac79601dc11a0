package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/settings"
)

// openGateway stands in for a provider of phone messages. It appends what the nodes send to messages.txt.
func (d *Cluster) openGateway() (stop func(), err error) {
	ln, err := net.Listen("tcp", Loopback(0))
	if err != nil {
		return nil, fmt.Errorf("open the gateway for alerts: %w", err)
	}
	server := &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := d.keepMessage(http.MaxBytesReader(w, r.Body, 1<<16)); err != nil {
			http.Error(w, "the message was not kept", http.StatusInternalServerError)
		}
	})}
	go func() { _ = server.Serve(ln) }() // until stop
	d.gateway = "http://" + ln.Addr().String()
	return func() { _ = server.Close() }, nil
}

func (d *Cluster) keepMessage(body io.Reader) error {
	message, err := io.ReadAll(body)
	if err != nil {
		return err
	}
	file, err := os.OpenFile(filepath.Join(d.Dir, "messages.txt"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = file.Write(append(message, '\n'))
	return errors.Join(err, file.Close())
}

func (d *Cluster) useGateway(n *Node, s *settings.Settings) {
	if d.gateway != "" {
		s.CallGateway, s.SignInURL = d.gateway, "http://"+n.People
	}
}

// askForTestMessage gives the IT admin an invented phone number.
func (d *Cluster) askForTestMessage(ctx context.Context, n *Node) error {
	if d.gateway == "" {
		return nil
	}
	phone := fmt.Sprintf("+628000000000%d", 1+slices.Index(d.State.Nodes, n))
	_, err := d.As(n.Code, Admin).SetAlerts(ctx, client.AlertAddress{Phone: phone})
	return err
}

// confirmTestMessages has each IT admin say that the message came.
func (d *Cluster) confirmTestMessages(ctx context.Context) error {
	if d.gateway == "" {
		return nil
	}
	return poll.InParallel(d.State.Nodes, func(n *Node) error {
		admin := d.As(n.Code, Admin)
		err := d.until(ctx, n.Code+": "+d.T("pesan uji", "the test message"), func() (bool, error) {
			alerts, err := admin.GetAlerts(ctx)
			return !alerts.LastCall.IsZero(), err
		})
		if err != nil {
			return err
		}
		_, err = admin.ConfirmAlerts(ctx, client.AlertWays{Phone: true})
		return err
	})
}

// typeKeyBack proves that the IT admin has the recovery key.
func (d *Cluster) typeKeyBack(ctx context.Context, n *Node, recovery string) error {
	if d.gateway == "" {
		return nil
	}
	admin := d.As(n.Code, Admin)
	key, err := admin.GetRecoveryKey(ctx)
	if err != nil {
		return err
	}
	answer, err := recoverykey.Unseal(recovery, key.Challenge)
	if err != nil {
		return err
	}
	_, err = admin.ProveRecoveryKey(ctx, client.RecoveryKeyProof{Answer: answer})
	return err
}
