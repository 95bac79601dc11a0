package setupcmd

import (
	"cmp"
	"context"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
)

// sendTestMessage sets up mail unless a way for alerts works, and has the IT admin confirm a message.
func (s *setup) sendTestMessage(ctx context.Context) error {
	alerts, err := s.api.GetAlerts(ctx)
	if err != nil {
		return err
	}
	if alerts.Ways == (client.AlertWays{}) || alerts.Failing.Mail {
		if err := s.askMailServer(ctx); err != nil {
			return err
		}
		if alerts, err = s.api.GetAlerts(ctx); err != nil || alerts.Ways == (client.AlertWays{}) {
			return err
		}
	}
	question := s.T("Alamat email Anda, untuk peringatan", "Your mail address, for alerts")
	if !alerts.Ways.Mail {
		question = s.T("Nomor telepon Anda, untuk peringatan", "Your phone number, for alerts")
	}
	known := format.Either(alerts.Ways.Mail, alerts.Address.Mail, alerts.Address.Phone)
	return s.untilValid(s.in.alertsTo, "alerts-to", question, known, func(to string) error {
		address := alerts.Address
		way := client.AlertWays{Mail: strings.Contains(to, "@") || !alerts.Ways.Phone}
		if way.Mail {
			address.Mail = to
		} else {
			address.Phone, way.Phone = to, true
		}
		if s.NoInput && address == alerts.Address { // setting it again would send another test message
			return nil
		}
		s.hasChanged = true
		return s.WithStepUp(ctx, s.api, func(c *client.Client) error {
			if _, err := c.SetAlerts(ctx, address); err != nil || s.NoInput { // only a person can say that it arrived
				return err
			}
			return s.confirmArrival(ctx, c, way)
		})
	})
}

func (s *setup) confirmArrival(ctx context.Context, c *client.Client, way client.AlertWays) error {
	s.Tell("%s", s.T("Mengirim pesan uji.", "Sending a test message."))
	var sent bool
	err := poll.Every(ctx, 500*time.Millisecond, 2*time.Minute, nil, func() (bool, error) {
		alerts, err := s.api.GetAlerts(ctx)
		last, failing := alerts.LastMail, alerts.Failing.Mail
		if way.Phone {
			last, failing = alerts.LastCall, alerts.Failing.Phone
		}
		sent = !last.IsZero() && !failing
		return sent || failing, err
	})
	if err != nil {
		return err
	}
	if !sent {
		s.Tell("%s", s.Paint(terminal.Amber, s.T("Pesan uji tidak terkirim. Sebabnya ditampilkan di akhir; ulangi setup untuk membetulkannya.",
			"The test message was not sent. The cause is shown at the end; repeat setup to correct it.")))
		return nil
	}
	arrived, err := s.askYes(s.T("Apakah pesan uji itu sampai?", "Did the test message arrive?"))
	if err != nil || !arrived {
		return err
	}
	_, err = c.ConfirmAlerts(ctx, way)
	return err
}

func (s *setup) askMailServer(ctx context.Context) error {
	now, err := nodeconfig.Load(s.App, s.Cmd)
	if err != nil || s.NoInput {
		return err
	}
	former, err := url.Parse(now.MailRelay)
	if err != nil {
		return err
	}
	question := s.T("Server email kantor, mis. mail.example.org:587", "The office's mail server, such as mail.example.org:587")
	if former.Host == "" {
		question += s.T(" (Enter: nanti)", " (Enter: later)")
	}
	err = s.untilValid("", "mail-relay", question, former.Host, func(server string) error {
		return s.askMailAccount(now, mailRelay(server, former.User))
	})
	if err != nil {
		return err
	}
	return s.applySettings(ctx)
}

// mailRelay reads a mail server as people name it. Port 465 has TLS from the start.
func mailRelay(server string, user *url.Userinfo) *url.URL {
	if whole, err := url.Parse(server); err == nil && whole.Host != "" {
		return whole
	}
	host := nodeconfig.WithPort(server, ":587")
	return &url.URL{Scheme: format.Either(strings.HasSuffix(host, ":465"), "smtps", "smtp"), User: user, Host: host}
}

func (s *setup) askMailAccount(now nodeconfig.Settings, relay *url.URL) error {
	from, err := s.answer("", "mail-from", s.T("Alamat pengirim", "Sender address"), now.MailFrom)
	if err != nil {
		return err
	}
	question := s.T("Nama pengguna di server email, atau - bila tidak perlu", "User name at the mail server, or - for none")
	user, err := s.answer("", "mail-relay", question, cmp.Or(relay.User.Username(), from))
	if err != nil {
		return err
	}
	var passwordFile string
	relay.User = nil
	if user != "-" && user != "" {
		relay.User = url.User(user)
		if passwordFile, err = s.askMailPassword(now); err != nil {
			return err
		}
	}
	return s.propose(map[string]string{
		"mail-relay":         relay.String(),
		"mail-from":          from,
		"mail-password-file": passwordFile,
		"sign-in-url":        cmp.Or(now.SignInURL, nodeconfig.StaffURL(now)),
	})
}

// askMailPassword keeps the password beside the settings, where only the node's user reads it.
func (s *setup) askMailPassword(now nodeconfig.Settings) (path string, err error) {
	s.Tell("%s", s.T("Gmail memerlukan sandi aplikasi. Di Microsoft 365, adminnya harus mengizinkan SMTP dengan sandi.",
		"Gmail needs an app password. With Microsoft 365, its admin must allow SMTP with a password."))
	password, err := s.Secret("", "mail-password-file", s.T("Sandi di server email", "Password at the mail server"))
	if err != nil {
		return "", err
	}
	if len(password) == 0 {
		return "", exit.Usagef("--mail-password-file", "%s", s.T("wajib diisi", "is needed"))
	}
	folder, err := os.Stat(s.Dir)
	if err != nil {
		return "", err
	}
	path = filepath.Join(filepath.Dir(cmp.Or(now.ConfigFile, s.Path(nodeconfig.FileName))), "mail.secret")
	return path, files.Replace(path, append(password, '\n'), 0o600, folder)
}
