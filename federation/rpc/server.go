package rpc

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/protobuf/proto"

	"serasi/federation/link"
)

const (
	// MaxMessage bounds every message both ways, in bytes.
	MaxMessage = 1 << 20
	// MaxEntry bounds an entry that is proposed; the rest of a message is
	// framing.
	MaxEntry = MaxMessage - 1<<10

	maxEvents    = 1024 // events in one answer
	chunk        = 8 << 10
	maxChunk     = 64 << 10 // what others may send
	streamsAPeer = 32
)

// A Handler answers one call of the table, from many goroutines. An error without a Kind reaches the
// caller without its text.
type Handler struct {
	name  Name
	serve func(*exchange) error
}

// unary returns the handler of a call with one request and one answer.
func unary[T any, Request interface {
	*T
	proto.Message
}](name Name, answer func(context.Context, Caller, Request) (proto.Message, error)) Handler {
	return Handler{name: name, serve: func(x *exchange) error {
		request := Request(new(T))
		if err := x.receive(request); err != nil {
			return err
		}
		response, err := answer(x.stream.Context(), x.caller, request)
		if err != nil {
			return err
		}
		return x.send(response)
	}}
}

// ServerConfig says what is served.
type ServerConfig struct {
	Endpoint *link.Endpoint
	Handlers []Handler

	Incarnations Incarnations  // nil: there is no ledger, and every member may act
	Budget       Budget        // nil: no limit
	FormerKeys   FormerHistory // nil: a key that was replaced learns nothing
	Log          *slog.Logger  // nil: none
}

// Check returns all that is wrong with c.
func (c ServerConfig) Check() error {
	var errs []error
	if c.Endpoint == nil {
		errs = append(errs, errors.New("the port is missing"))
	}
	if len(c.Handlers) == 0 {
		errs = append(errs, errors.New("the handlers are missing"))
	}
	registered := map[Name]bool{}
	for _, h := range c.Handlers {
		if _, known := calls[h.name]; !known {
			errs = append(errs, fmt.Errorf("%s is not in the table of calls", h.name))
		}
		if registered[h.name] {
			errs = append(errs, fmt.Errorf("%s is registered twice", h.name))
		}
		registered[h.name] = true
	}
	return errors.Join(errs...)
}

// Server answers the calls of members.
type Server struct {
	cfg  ServerConfig
	grpc *grpc.Server
	stop context.CancelFunc
	wg   sync.WaitGroup
}

// Serve starts to answer. Close ends it.
func Serve(c ServerConfig) (*Server, error) {
	if err := c.Check(); err != nil {
		return nil, fmt.Errorf("serve other balai: %w", err)
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	ctx, stop := context.WithCancel(context.Background())
	s := &Server{cfg: c, stop: stop, grpc: grpc.NewServer(
		grpc.Creds(portCredentials{}),
		grpc.MaxRecvMsgSize(MaxMessage), grpc.MaxSendMsgSize(MaxMessage),
		grpc.MaxConcurrentStreams(streamsAPeer),
		grpc.KeepaliveParams(keepalive.ServerParameters{Time: time.Minute, Timeout: 20 * time.Second}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 10 * time.Second}),
	)}
	s.register()
	s.wg.Go(func() { s.serveFormerKeys(ctx) })
	s.wg.Go(func() {
		if err := s.grpc.Serve(c.Endpoint.Listener(link.GRPC)); err != nil {
			c.Log.Error("calls of other balai are no longer answered", "err", err)
		}
	})
	return s, nil
}

// register routes every call through answer. On the wire a unary call is a stream of one message.
func (s *Server) register() {
	services := map[string][]grpc.StreamDesc{}
	for _, h := range s.cfg.Handlers {
		service, method, _ := strings.Cut(string(h.name), "/")
		services[service] = append(services[service], grpc.StreamDesc{
			StreamName:    method,
			ClientStreams: h.name == RelayCall,
			ServerStreams: true,
			Handler:       func(_ any, stream grpc.ServerStream) error { return s.answer(h, stream) },
		})
	}
	for service, methods := range services {
		s.grpc.RegisterService(&grpc.ServiceDesc{ServiceName: protoPackage + "." + service, Streams: methods}, nil)
	}
}

// Close cuts all calls and returns when the handlers have ended.
func (s *Server) Close() error {
	s.stop()
	s.grpc.Stop()
	s.wg.Wait()
	return nil
}

// answer applies the table to one call.
func (s *Server) answer(h Handler, stream grpc.ServerStream) error {
	r := calls[h.name]
	caller, err := s.admit(stream.Context(), r)
	if err != nil {
		return toWire(err)
	}
	x := &exchange{server: s, stream: stream, caller: caller, room: r.maxRequest}
	err = s.withinBudget(caller, r, func() error { return h.serve(x) })

	if err == nil || stream.Context().Err() != nil {
		return toWire(err)
	}
	var why *reason
	var not *NotLeader
	if !errors.As(err, &why) && !errors.As(err, &not) { // the caller is not told what it says
		s.cfg.Log.Warn("call failed", "call", h.name, "caller", caller.Member, "err", err)
	}
	return toWire(err)
}

func (s *Server) withinBudget(caller Caller, r callPolicy, serve func() error) error {
	budget := s.cfg.Budget
	if budget == nil {
		return serve()
	}
	if !r.essential && !budget.Affords(caller.Member, r.cost) {
		return TooMany.Because("your budget at this node is spent")
	}
	err := serve()
	if r.charges(err) {
		budget.Charge(caller.Member, r.cost)
	}
	return err
}

// An exchange is an admitted call. It ends when its caller stops being a member.
type exchange struct {
	server *Server
	stream grpc.ServerStream
	caller Caller
	room   int64 // bytes that the request may still have
}

func (x *exchange) receive(m any) error {
	if err := x.stream.RecvMsg(m); err != nil {
		return err
	}
	x.room -= int64(proto.Size(m.(proto.Message)))
	if x.room < 0 {
		return Invalid.Because("the request is too large for this call")
	}
	_, err := x.server.identify(x.stream.Context())
	return err
}

func (x *exchange) send(m any) error {
	if _, err := x.server.identify(x.stream.Context()); err != nil {
		return err
	}
	return x.stream.SendMsg(m)
}
