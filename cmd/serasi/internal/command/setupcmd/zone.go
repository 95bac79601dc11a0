package setupcmd

import (
	"slices"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

// zoneFlag returns --zone for the command that makes the node. The zone comes from the chosen balai, so a terminal is asked for
// that first. Without a balai and without the flag, that command asks for the zone.
func (s *setup) zoneFlag() ([]string, error) {
	chosen, err := s.chooseBalai()
	if err != nil {
		return nil, err
	}
	typed, expected := s.Cmd.Flag("zone").Value.String(), chosen.RegionZone()
	switch {
	case expected == "":
		return s.passOn("zone"), nil
	case typed != "" && typed != expected:
		return nil, exit.Usagef("--zone", s.T("%s berada di %s, bukan %s; hilangkan opsi ini, atau sebutkan --region",
			"%s lies in %s, not in %s; leave this flag out, or give --region"), chosen.Name, expected, typed)
	}
	s.Tell(s.T("%s berada di zona %s.", "%s lies in the zone %s."), chosen.Name, expected)
	return []string{"--zone=" + expected}, nil
}

// chooseBalai returns the zero profile if the balai is to be named later.
func (s *setup) chooseBalai() (chosen directory.Profile, err error) {
	if s.in.balai == "" && !s.atTerminal() {
		return chosen, nil
	}
	if s.in.balai == "" {
		s.showUnits(nil)
	}
	s.wasAskedName = true
	err = s.untilValid(s.in.balai, "balai", s.nameQuestion(), "", func(answer string) error {
		chosen, err = s.profileOf(answer)
		return err
	})
	if s.chosenName == "" {
		return directory.Profile{}, err
	}
	return chosen, err
}

// profileOf checks an answer as the node will, and keeps it for ensureName.
func (s *setup) profileOf(answer string) (directory.Profile, error) {
	const anyCode = "BALAI" // the real one is in the invitation, or is asked for later
	typed := s.identityOf(answer)
	id := directory.BalaiIdentity{Sentra: typed.Sentra, Name: typed.Name, Region: typed.Region}
	p, err := directory.NewProfile(anyCode, "").WithIdentity(id)
	lacksRegion := slices.ContainsFunc(domain.FieldErrors(err), func(f domain.FieldError) bool { return f.Field == "region" })
	if lacksRegion && s.atTerminal() {
		if id.Region, err = s.Ask("region", s.regionQuestion()); err != nil {
			return p, err
		}
		p, err = directory.NewProfile(anyCode, "").WithIdentity(id)
	}
	if err != nil {
		return p, err
	}
	s.chosenName, s.chosenRegion = answer, id.Region
	return p, nil
}
