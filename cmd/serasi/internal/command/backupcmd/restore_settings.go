package backupcmd

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/server/member"
	"serasi/node/server/settings"
)

// RestoredPrefix begins the names of the files that come back with the settings.
const RestoredPrefix = "restored-"

// RestoreSettings gives a restored node the settings of the lost one, and points the review links at them.
// The data is back already, so a failure is only a warning.
func (a Commands) RestoreSettings(cmd *cobra.Command, saved map[string]string, made *member.SetupResult) {
	if len(saved) == 0 {
		a.Tell("%s", a.T("Salinan ini tidak memuat setelan. serasi setup menanyakan yang kurang.",
			"This copy holds no settings. serasi setup asks for what is missing."))
		return
	}
	now, err := a.adoptSettings(cmd, saved)
	if err != nil {
		a.Tell("%s %s", a.Paint(terminal.Amber, a.T("Setelan lama tidak dipasang:", "The former settings were not applied:")), a.Explain(err).Error())
		a.keepFormerSettings(saved)
		return
	}
	for i, link := range made.Review {
		if u, err := url.Parse(link); err == nil && link != "" {
			made.Review[i] = nodeconfig.StaffURL(now) + u.Path + "#" + u.Fragment
		}
	}
}

// adoptSettings takes each saved value for which nobody has chosen another on this machine.
func (a Commands) adoptSettings(cmd *cobra.Command, saved map[string]string) (nodeconfig.Settings, error) {
	now, err := nodeconfig.Load(a.App, cmd)
	if err != nil {
		return now, err
	}
	values := map[string]string{}
	for _, key := range settings.Keys() {
		value, found := saved[key.Name]
		chosen := now.Get(key.Name) != key.Default() || cmd.Flags().Changed(key.Name) || os.Getenv(key.Variable()) != ""
		if !found || chosen || key.Name == "rehearsal" {
			continue
		}
		if slices.Contains([]string{"listen", "people", "public"}, key.Name) && !canListen(value) {
			a.Tell(a.T("%s dahulu %s, yang tidak tersedia di komputer ini.", "%s was %s, which is not available on this machine."), key.Name, format.Plain(value))
			continue
		}
		if content, isFile := saved[key.Name+settings.ContentSuffix]; isFile {
			if value, err = a.restoreFile(now, key.Name, value, content); err != nil {
				return now, err
			}
		}
		values[key.Name] = value
	}
	if now, err = now.With(a.App, values); err != nil {
		return now, err
	}
	names := slices.Sorted(maps.Keys(values))
	changed, err := nodeconfig.Write(a.App, now, names)
	if changed {
		a.Tell(a.T("Setelan yang kembali: %s.", "Settings that came back: %s."), strings.Join(names, ", "))
	}
	return now, err
}

func canListen(address string) bool {
	ln, err := net.Listen("tcp", address)
	if err == nil {
		err = ln.Close()
	}
	return !errors.Is(err, syscall.EADDRNOTAVAIL) && !errors.Is(err, syscall.EADDRINUSE)
}

// restoreFile returns where the file of a setting is now. A missing one is written beside the settings and
// never to its former path, because a backup must not choose where a privileged command writes.
func (a Commands) restoreFile(now nodeconfig.Settings, name, formerPath, content string) (string, error) {
	if _, err := os.Stat(formerPath); err == nil {
		return formerPath, nil
	}
	folder, err := os.Stat(a.Dir)
	if err != nil {
		return "", err
	}
	path := filepath.Join(filepath.Dir(cmp.Or(now.ConfigFile, a.Path(nodeconfig.FileName))), RestoredPrefix+name)
	return path, files.Replace(path, []byte(content), 0o600, folder)
}

// keepFormerSettings leaves them for the operator, since the node's first start replaces its saved copy.
func (a Commands) keepFormerSettings(saved map[string]string) {
	var text []byte
	for _, key := range settings.Keys() {
		if value, found := saved[key.Name]; found {
			text = fmt.Appendf(text, "%s: %q\n", key.Name, value)
		}
	}
	path := a.Path(RestoredPrefix + nodeconfig.FileName)
	if err := files.Write(path, text, 0o600); err != nil {
		a.Tell("%s", exit.Reason(err))
		return
	}
	a.Tell(a.T("Salin yang Anda perlukan dari %s.", "Copy what you need from %s."), path)
}
