package setupcmd

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/command/accountcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
)

// The roles that setup gives, as REST names them.
const (
	roleITAdmin = "admin it"
	roleHead    = "kepala balai"
)

// ensureAdmin makes the first account, or signs the IT admin in. A script that names no account goes on as root.
func (s *setup) ensureAdmin(ctx context.Context) error {
	guest, err := s.GuestClient()
	if err != nil {
		return err
	}
	link, err := accountcmd.New(s.App).FirstLink(ctx, guest)
	switch {
	case err == nil:
		err = s.makeAdmin(ctx, guest, link)
	case client.IsStatus(err, http.StatusConflict):
		err = s.signInByFlags(ctx, guest)
	}
	if err != nil {
		return err
	}
	needsAdmin := s.in.admin.Login != "" || s.in.head != "" || s.in.headName != "" || s.in.alertsTo != ""
	s.asRoot = s.adminLink != nil || s.NoInput && !needsAdmin && s.ActsAsRoot(ctx)
	if s.asRoot {
		return nil
	}
	s.api, err = s.SignedInOrAsk(ctx, cli.Login{})
	if err != nil {
		return err
	}
	me, err := s.api.Me(ctx)
	if err == nil && !slices.Contains(me.Roles, roleITAdmin) {
		return &exit.Error{Code: exit.NotAllowed, Message: s.T("setup dikerjakan admin IT", "setup is for the IT admin"), Hint: s.CommandLine("sign-in")}
	}
	return err
}

// signInByFlags asks for step-up at once, because a script cannot be asked again later.
func (s *setup) signInByFlags(ctx context.Context, guest *client.Client) error {
	if s.in.admin.Login == "" || s.isSignedIn(ctx) {
		return nil
	}
	issued, err := s.SignIn(ctx, guest, cli.Login{Name: s.in.admin.Login, PasswordFile: s.in.admin.PasswordFile, Code: s.in.oneTimeCode}, true)
	if err == nil {
		_, err = s.StoreToken(issued.Token)
	}
	return err
}

// isSignedIn reports whether the saved token serves for --login. A repeat cannot sign in again, because a one-time code
// is good once. A token without step-up is replaced if the flags allow that.
func (s *setup) isSignedIn(ctx context.Context) bool {
	c, err := s.UserClient()
	if err != nil {
		return false
	}
	me, err := c.Me(ctx)
	if err != nil {
		return false
	}
	users, _ := c.ListUsers(ctx) // whoever may not read them is no IT admin
	return slices.ContainsFunc(users.Items, func(u client.User) bool {
		isNamed := u.ID == me.User && strings.EqualFold(u.Login, s.in.admin.Login)
		lacksCode := u.SecondFactor && s.in.oneTimeCode == ""
		return isNamed && (me.StepUp || lacksCode)
	})
}

func (s *setup) makeAdmin(ctx context.Context, guest *client.Client, link client.AccountLink) error {
	s.heading(s.T("Akun Anda sebagai admin IT", "Your account as IT admin"))
	account, err := guest.BehindLink(ctx, client.BehindLinkInput{Code: link.Code})
	if err != nil {
		return err
	}
	needsAPerson := account.Demands || s.in.admin.Login == ""
	if s.NoInput && needsAPerson {
		s.adminLink = &link
		return nil
	}
	s.hasChanged = true
	s.in.admin.StepUp = true // for the test message
	step := *s.App           // the recovery codes are for the person; stdout is for the readiness list
	step.Terminal = s.ForStep()
	return accountcmd.New(&step).ClaimAccount(ctx, guest, link.Code, s.in.admin)
}

var errNotReviewed = errors.New("the wait for the review has ended")

// awaitReview waits until two people have checked the accounts that a restore brought back.
func (s *setup) awaitReview(ctx context.Context) error {
	review, err := s.api.GetRestoreReview(ctx)
	if err != nil || !review.Waits {
		return err
	}
	s.heading(s.T("Pemeriksaan akses, di peramban masing-masing", "The review of access, each person in their own browser"))
	if review.First != "" { // new links would make that person begin again
		s.Tell(s.T("%s sudah memeriksa. Bila tautan kedua hilang: %s", "%s has reviewed. If the second link is lost: %s"),
			format.Plain(review.First), s.CommandLine("review", "links"))
	} else {
		s.hasChanged = true
		if err := s.RunStep(ctx, "review", "links"); err != nil {
			return err
		}
	}
	s.Tell("%s", s.T("Menunggu pemeriksaan itu.", "Waiting for the review."))
	err = poll.Every(ctx, time.Second, s.WaitForPeople(s.in.wait), errNotReviewed, func() (bool, error) {
		review, err := s.api.GetRestoreReview(ctx)
		if exit.AsUnreachable(err) != nil {
			return false, nil
		}
		return !review.Waits, err
	})
	if errors.Is(err, errNotReviewed) {
		words := s.T("akses masih ditangguhkan", "access is still suspended")
		return s.stopFor(task{ID: taskReview, Step: words, Command: s.CommandLine("review", "links")})
	}
	return err
}

func (s *setup) enterPhone(ctx context.Context) error {
	question := s.T("Nomor telepon piket, untuk balai lain (Enter: nanti)", "Phone number of whoever is on duty, for other balai (Enter: later)")
	return s.untilValid(s.in.phone, "phone", question, "", func(phone string) error {
		profile, err := s.api.OwnProfile(ctx)
		if err != nil {
			return err
		}
		profile.Phone, s.hasChanged = phone, true
		_, err = s.api.SetOwnProfile(ctx, profile.Version, profile)
		return err
	})
}

// ensureHead makes the head's account. The head sets it up in their own browser, and types nothing here.
func (s *setup) ensureHead(ctx context.Context) error {
	now, err := nodeconfig.Load(s.App, s.Cmd)
	if err != nil || now.NoCases {
		return err
	}
	users, err := s.api.ListUsers(ctx)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(users.Items, func(u client.User) bool { return slices.Contains(u.Roles, roleHead) }); i >= 0 {
		if u := users.Items[i]; u.Unclaimed {
			s.Tell(s.T("\nKepala balai belum membuka tautannya. Untuk tautan baru: %s", "\nThe head has not opened their link yet. For a new one: %s"),
				s.CommandLine("user", "link", u.Login))
			s.listHeadLink(u.Login, "")
		}
		return nil
	}
	s.heading(s.T("Akun kepala balai", "The head's account"))
	name, err := s.answer(s.in.headName, "head-name", s.T("Nama lengkap kepala balai (Enter: nanti)", "Full name of the head (Enter: later)"), s.in.head)
	words := strings.Fields(strings.ToLower(name))
	if err != nil || len(words) == 0 {
		return err
	}
	err = s.untilValid(s.in.head, "head", s.T("Nama akun kepala balai", "Login of the head"), words[0], func(login string) error {
		return s.addHead(ctx, login, name)
	})
	if err != nil {
		return err
	}
	certificate, err := s.api.GetCertificate(ctx)
	if err == nil && certificate.Authority != nil {
		s.Tell(s.T("Sebelum itu kepala balai memasang sertifikat balai dari %s/sertifikat, dan mencocokkan SHA-256 ini:\n%s",
			"Before that they install the balai's certificate from %s/sertifikat, and compare this SHA-256:\n%s"),
			nodeconfig.StaffURL(now), certificate.Authority.Fingerprint)
	}
	return err
}

// addHead keeps the link that the step prints, so that a script finds it among the tasks.
func (s *setup) addHead(ctx context.Context, login, name string) error {
	var link strings.Builder
	step := s.NewStep([]string{"user", "add", login, "--name=" + name, "--role=" + roleHead, "--no-input"})
	step.Stdout = io.MultiWriter(step.Stdout, &link)
	if err := step.Execute(ctx); err != nil {
		return err
	}
	s.hasChanged = true
	s.listHeadLink(login, strings.TrimSpace(link.String()))
	return nil
}

func (s *setup) listHeadLink(login, link string) {
	words := s.T("Kepala balai mengaktifkan akunnya lewat tautannya.", "The head sets up their account with its link.")
	s.todo = append(s.todo, task{ID: taskHeadLink, Step: words, Command: s.CommandLine("user", "link", login), Link: link})
}
