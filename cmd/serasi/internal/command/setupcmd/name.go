package setupcmd

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/handoffcmd"
	"serasi/node/client"
	"serasi/node/referrals/directory"
)

// ensureName asks which balai this is, unless that is known. It asks only at a terminal, because the scripts that
// pipe their answers to earlier releases have none for this question.
func (s *setup) ensureName(ctx context.Context) error {
	own, err := s.api.OwnProfile(ctx)
	if err != nil || own.Sentra != 0 || own.Unlisted {
		return err
	}
	if s.in.balai == "" && s.chosenName != "" {
		err := s.identify(ctx, s.chosenName)
		if err == nil || s.Explain(err).Code != exit.Usage {
			return err
		}
		s.Tell("%s", s.Paint(terminal.Amber, s.Explain(err).Error())) // only the node knows which names are taken
		s.wasAskedName, s.chosenRegion = false, ""
	}
	mayAsk := !s.wasAskedName && s.atTerminal()
	if s.in.balai == "" && !mayAsk {
		s.Tell(s.T("Balai ini belum memilih namanya: %s", "This balai has not chosen its name: %s"), s.CommandLine("directory", "name", "NAME"))
		words := s.T("Pilih nama balai ini.", "Choose the name of this balai.")
		s.todo = append(s.todo, task{ID: taskName, Step: words, Command: s.CommandLine("directory", "name", "NAME")})
		return nil
	}
	if s.in.balai == "" {
		all, err := s.api.Directory(ctx, client.DirectoryQuery{})
		if err != nil {
			return err
		}
		s.showUnits(all.Items)
	}
	return s.untilValid(s.in.balai, "balai", s.nameQuestion(), "", func(answer string) error { return s.identify(ctx, answer) })
}

func (s *setup) nameQuestion() string {
	return s.T("Balai mana ini? Nomornya, atau nama baru (Enter: nanti)", "Which balai is this? Its number, or a new name (Enter: later)")
}

func (s *setup) regionQuestion() string {
	return s.T("Nama itu tidak ada di daftar. Kabupaten atau kotanya", "That name is not in the list. Its regency or city")
}

func (s *setup) atTerminal() bool { return !s.NoInput && s.Keyboard != nil }

// showUnits lists the ministry's units that are no member yet.
func (s *setup) showUnits(known []client.ListedBalai) {
	s.heading(s.T("Nama balai, untuk surat dan rujukan", "The name of the balai, for letters and referrals"))
	for _, unit := range directory.Sentras() {
		if !slices.ContainsFunc(known, func(b client.ListedBalai) bool { return b.Connected && b.Profile.Sentra == unit.No }) {
			s.Tell("%2d  %s, %s", unit.No, unit.Name, unit.Location)
		}
	}
}

func (s *setup) identityOf(answer string) client.BalaiIdentity {
	id := client.BalaiIdentity{Name: answer, Region: cmp.Or(s.chosenRegion, s.in.region)}
	if number, err := strconv.Atoi(answer); err == nil {
		id.Sentra, id.Name = number, ""
	}
	return id
}

func (s *setup) identify(ctx context.Context, answer string) error {
	id := s.identityOf(answer)
	own, err := s.api.IdentifyBalai(ctx, id)
	if lacksRegion(err) && s.atTerminal() {
		if id.Region, err = s.Ask("region", s.regionQuestion()); err != nil {
			return err
		}
		own, err = s.api.IdentifyBalai(ctx, id)
	}
	if err == nil {
		s.hasChanged = true
		s.Tell(s.T("Balai ini bernama %s.", "This balai is called %s."), format.Plain(own.Name))
		handoffcmd.New(s.App).WarnOfZone(own)
	}
	return err
}

func lacksRegion(err error) bool {
	p, ok := errors.AsType[*client.Problem](err)
	return ok && slices.ContainsFunc(p.Errors, func(f client.FieldError) bool { return f.Location == "body.region" })
}
