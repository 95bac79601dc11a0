package settings

import (
	"os"
	"path/filepath"
	"strings"
)

// Paths that settings keep and that lie beside their file are written relative to it,
// so that a folder can be moved to another disk with all that belongs to it.

// pathOf is the path that a setting names; ok is false if it names none.
func (s *Settings) pathOf(key string) (path string, set func(string), ok bool) {
	at := map[string]*string{
		"key":                &s.Key,
		"passphrase-file":    &s.PassphraseFile,
		"peers":              &s.Peers,
		"clock":              &s.Clock,
		"certificate":        &s.Certificate,
		"certificate-key":    &s.CertificateKey,
		"mail-password-file": &s.MailPasswordFile,
		"call-token-file":    &s.CallTokenFile,
		"trusted-authority":  &s.TrustedAuthority,

		"public-certificate":     &s.PublicCertificate,
		"public-certificate-key": &s.PublicCertificateKey,
	}[key]
	if at == nil {
		return "", nil, false
	}
	prefix, path := "", *at
	if key == "key" {
		prefix = "file:"
		if path, ok = strings.CutPrefix(*at, prefix); !ok {
			return "", nil, false
		}
	}
	return path, func(p string) { *at = prefix + p }, path != "" && path != "-"
}

// Find resolves the paths that came from the file of settings. One that is
// written relative lies beside that file; older files meant the folder that the
// program was started in, which still holds for what is only there. One that is gone
// from where it is said to be, because its folder was moved, is looked for beside the
// file: found says which settings those were, and where their files are now.
func (r *Reading) Find(file string) (found map[string]string) {
	dir := filepath.Dir(file)
	for _, k := range keys {
		path, set, ok := r.pathOf(k.Name)
		if place := r.from[k.Name]; !ok || place == "" || place[0] == '$' || strings.HasPrefix(place, "--") {
			continue
		}
		if !filepath.IsAbs(path) {
			if near := filepath.Join(dir, path); exists(near) || path[0] == '.' && !exists(path) {
				set(near)
			}
			continue
		}
		if exists(path) {
			continue
		}
		for _, near := range []string{filepath.Join(dir, filepath.Base(path)), filepath.Join(dir, "..", filepath.Base(path))} {
			if exists(near) {
				set(near)
				if found == nil {
					found = map[string]string{}
				}
				found[k.Name] = near
				break
			}
		}
	}
	return found
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// Beside returns s as it is written into a file in dir: files in dir, or next to it, get
// relative paths, and all others absolute ones.
func (s Settings) Beside(dir string) Settings {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return s
	}
	for _, k := range keys {
		path, set, ok := s.pathOf(k.Name)
		if !ok {
			continue
		}
		whole, err := filepath.Abs(path)
		if err != nil {
			continue
		}
		set(whole)
		switch rest, inside := strings.CutPrefix(whole, dir+string(filepath.Separator)); {
		case inside:
			set("./" + rest)
		case filepath.Dir(whole) == filepath.Dir(dir):
			set("../" + filepath.Base(whole))
		}
	}
	return s
}
