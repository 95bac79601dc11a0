version: v2
lint:
  use:
    - STANDARD
  except:
    - PACKAGE_DIRECTORY_MATCH # the package lives beside its Go code
    - SERVICE_SUFFIX # the services are called by their plain names
    - RPC_REQUEST_STANDARD_NAME # Fetch of packets and of events differ by service
    - RPC_RESPONSE_STANDARD_NAME
    - RPC_REQUEST_RESPONSE_UNIQUE # calls of the same shape share their messages
