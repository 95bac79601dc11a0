package upgrade

import (
	"archive/tar"
	"compress/gzip"
	"io"
	"path"
	"strconv"
	"strings"

	"serasi/node/domain"
)

var errNoProgram = domain.Invalid.Because("this is no package of SERASI: it holds no program")

// Unpack writes the program in the package of b. The package is a third of its size, so it
// travels also to those who have no Debian. The error is ErrChecksum if it is another program.
func Unpack(to io.Writer, deb io.Reader, b Build) error {
	data, err := memberOf(deb, "data.tar.gz")
	if err != nil {
		return errNoProgram
	}
	plain, err := gzip.NewReader(data)
	if err != nil {
		return errNoProgram
	}
	for files := tar.NewReader(io.LimitReader(plain, 2*programBytes)); ; {
		f, err := files.Next()
		if err != nil {
			return errNoProgram
		}
		if path.Clean(f.Name) == "usr/bin/serasi" {
			return CopyChecked(to, files, programBytes, b.Program)
		}
	}
}

// memberOf finds a file in an archive of ar(5).
func memberOf(archive io.Reader, name string) (io.Reader, error) {
	header := make([]byte, 60)
	for skip := int64(len("!<arch>\n")); ; {
		if _, err := io.CopyN(io.Discard, archive, skip); err != nil {
			return nil, err
		}
		if _, err := io.ReadFull(archive, header); err != nil {
			return nil, err
		}
		size, err := strconv.ParseUint(strings.TrimSpace(string(header[48:58])), 10, 32)
		if err != nil {
			return nil, err
		}
		if strings.TrimRight(string(header[:16]), " /") == name {
			return io.LimitReader(archive, int64(size)), nil
		}
		skip = int64(size + size%2)
	}
}
