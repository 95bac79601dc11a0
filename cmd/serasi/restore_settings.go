package main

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

	"serasi/node"
	"serasi/node/settings"
)

// restoredPrefix begins the names of the files that come back with the settings.
const restoredPrefix = "restored-"

// restoreSettings gives a restored node the settings of the lost one, and points the review links at them.
// The data is back already, so a failure is only a warning.
func (a *app) restoreSettings(cmd *cobra.Command, saved map[string]string, made *node.Made) {
	if len(saved) == 0 {
		a.tell("%s", a.t("Salinan ini tidak memuat setelan. serasi setup menanyakan yang kurang.",
			"This copy holds no settings. serasi setup asks for what is missing."))
		return
	}
	now, err := a.adoptSettings(cmd, saved)
	if err != nil {
		a.tell("%s %s", a.paint(amber, a.t("Setelan lama tidak dipasang:", "The former settings were not applied:")), a.explain(err).Error())
		a.keepFormerSettings(saved)
		return
	}
	for i, link := range made.Review {
		if u, err := url.Parse(link); err == nil && link != "" {
			made.Review[i] = staffURL(now) + u.Path + "#" + u.Fragment
		}
	}
}

// adoptSettings takes each saved value for which nobody has chosen another on this machine.
func (a *app) adoptSettings(cmd *cobra.Command, saved map[string]string) (nodeSettings, error) {
	now, err := a.loadSettings(cmd)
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
			a.tell(a.t("%s dahulu %s, yang tidak tersedia di komputer ini.", "%s was %s, which is not available on this machine."), key.Name, plainText(value))
			continue
		}
		if content, isFile := saved[key.Name+settings.ContentSuffix]; isFile {
			if value, err = a.restoreFile(now, key.Name, value, content); err != nil {
				return now, err
			}
		}
		values[key.Name] = value
	}
	if now, err = now.with(a, values); err != nil {
		return now, err
	}
	names := slices.Sorted(maps.Keys(values))
	changed, err := a.writeSettings(now, names)
	if changed {
		a.tell(a.t("Setelan yang kembali: %s.", "Settings that came back: %s."), strings.Join(names, ", "))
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
func (a *app) restoreFile(now nodeSettings, name, formerPath, content string) (string, error) {
	if _, err := os.Stat(formerPath); err == nil {
		return formerPath, nil
	}
	folder, err := os.Stat(a.dir)
	if err != nil {
		return "", err
	}
	path := filepath.Join(filepath.Dir(cmp.Or(now.config, a.file(settingsFile))), restoredPrefix+name)
	return path, replaceFile(path, []byte(content), 0o600, folder)
}

// keepFormerSettings leaves them for the operator, since the node's first start replaces its saved copy.
func (a *app) keepFormerSettings(saved map[string]string) {
	var text []byte
	for _, key := range settings.Keys() {
		if value, found := saved[key.Name]; found {
			text = fmt.Appendf(text, "%s: %q\n", key.Name, value)
		}
	}
	path := a.file(restoredPrefix + settingsFile)
	if err := writeFile(path, text, 0o600); err != nil {
		a.tell("%s", reason(err))
		return
	}
	a.tell(a.t("Salin yang Anda perlukan dari %s.", "Copy what you need from %s."), path)
}
