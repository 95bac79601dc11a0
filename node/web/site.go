package web

import (
	"embed"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/klauspost/compress/gzhttp"

	"serasi/node/domain/concurrent"
	"serasi/node/web/handbook"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

//go:embed static
var static embed.FS

// Site serves the pages. It starts no background work.
type Site struct {
	cfg   Config
	books i18n.Books
	mux   *http.ServeMux
	pages map[string]Route // by pattern
	outer http.Handler
	ended chan struct{} // closed by Stop

	settings map[string]func(*PageRequest) (ui.Setting, error) // the state of each setting, by its address

	public   *Site // the site at the public port; nil in that site itself
	isPublic bool

	sendings concurrent.Map // of forms that are being done, or were just now: user and number to *sending
	texts    concurrent.Map // what the fields for text are called: see typed.go
	end      sync.Once
}

// New returns the pages.
func New(cfg Config) (*Site, error) {
	if err := cfg.Check(); err != nil {
		return nil, err
	}
	if cfg.Clock == nil {
		cfg.Clock = time.Now
	}
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	s := &Site{cfg: cfg, mux: http.NewServeMux(), pages: map[string]Route{}, ended: make(chan struct{})}
	s.settings = map[string]func(*PageRequest) (ui.Setting, error){}
	var err error
	if s.books, err = i18n.OpenWithUnit(cfg.Zone, cfg.UnitName); err != nil {
		return nil, fmt.Errorf("web: %w", err)
	}
	s.public = &Site{cfg: cfg, books: s.books, mux: http.NewServeMux(), pages: map[string]Route{}, isPublic: true}
	s.sendings, s.texts = concurrent.NewMap(), concurrent.NewMap()
	s.public.sendings, s.public.texts = concurrent.NewMap(), concurrent.NewMap()
	s.addRoutes()
	if err := s.assets(); err != nil {
		return nil, fmt.Errorf("web: %w", err)
	}
	if err := s.wrap(); err != nil {
		return nil, fmt.Errorf("web: %w", err)
	}
	if err := s.public.assets(); err != nil {
		return nil, fmt.Errorf("web: %w", err)
	}
	if err := s.public.wrap(); err != nil {
		return nil, fmt.Errorf("web: %w", err)
	}
	s.public.outer = inTurns(s.public.outer)
	return s, nil
}

// wrap puts compression and the guard around the routes.
func (s *Site) wrap() error {
	// Pages echo typed text beside secrets of the case. The jitter keeps the compressed
	// length from revealing those secrets.
	pack, err := gzhttp.NewWrapper(
		gzhttp.MinSize(512), gzhttp.RandomJitter(32, 0, false), gzhttp.ContentTypes([]string{"text/html"}),
		gzhttp.PreferZstd(false), gzhttp.CompressionLevel(8), // smaller than quick zstd for pages of our size
	)
	if err != nil {
		return err
	}
	s.outer = s.guard(pack(http.HandlerFunc(s.route)))
	return nil
}

// Handler serves the pages of staff and what the pages load.
func (s *Site) Handler() http.Handler { return s.outer }

// PublicHandler serves the pages of families and partners, and nothing else.
func (s *Site) PublicHandler() http.Handler { return s.public.outer }

// Stop ends the streams to open pages, so that the server can stop; it may be
// called twice.
func (s *Site) Stop() { s.end.Do(func() { close(s.ended) }) }

// assets serves the style and the script. Their names say what is in them, so a
// browser asks once.
func (s *Site) assets() error {
	files, err := fs.Sub(static, "static")
	if err != nil {
		return err
	}
	s.mux.Handle("GET "+handbook.PicturePath+"{name}", handbook.Pictures(s.isPublic))
	server := http.StripPrefix("/aset/", http.FileServerFS(files))
	s.mux.HandleFunc("GET /aset/{name}", func(w http.ResponseWriter, r *http.Request) {
		name := r.PathValue("name")
		var joined []byte
		if _, err := fs.Stat(files, name); err != nil {
			if joined = joinedStyles(files, name); joined == nil {
				pageRequestOf(r).serve(w, r, func(*PageRequest) error { return ErrNoPage }, routeKind{open: true})
				return
			}
		}
		h := w.Header()
		h.Set("Cache-Control", "max-age=31536000, immutable")
		h.Set("Vary", "Accept-Encoding")
		if strings.HasSuffix(name, ".css") || strings.HasSuffix(name, ".js") { // only a document needs these, and they weigh on a first load
			h.Del("Content-Security-Policy")
			h.Del("Cross-Origin-Opener-Policy")
			h.Del("Cross-Origin-Resource-Policy") // these files are the same for everybody
			h.Del("Permissions-Policy")
			h.Del("Referrer-Policy")
			h.Del("X-Accel-Buffering")
			h.Del("X-Request-Id")
		}
		if joined != nil {
			sendStyles(w, r, joined)
			return
		}
		encoding, suffix := "br", ".br"
		if !acceptsEncoding(r, encoding) {
			encoding, suffix = "gzip", ".gz"
		}
		if packed, err := fs.ReadFile(files, name+suffix); err == nil && acceptsEncoding(r, encoding) {
			h.Set("Content-Type", MediaTypeOf(name))
			h.Set("Content-Encoding", encoding)
			_, _ = w.Write(packed) // fails only if the reader has gone
			return
		}
		server.ServeHTTP(w, r)
	})
	return nil
}
